package io.redisreplicaset.operator.reconcile.recovery;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetSpec;
import io.redisreplicaset.operator.desired.InternalPasswordFile;
import io.redisreplicaset.operator.desired.Labels;
import io.redisreplicaset.operator.desired.Names;
import io.redisreplicaset.operator.desired.Ownership;
import io.redisreplicaset.operator.desired.PodFields;
import io.redisreplicaset.operator.desired.PruneProtection;
import io.redisreplicaset.operator.desired.SetIdentity;
import io.redisreplicaset.operator.reconcile.informer.SetEventSources;
import io.redisreplicaset.operator.reconcile.kube.OperatorEnvironment;
import io.redisreplicaset.operator.reconcile.kube.OwnerChecks;
import io.redisreplicaset.operator.reconcile.pod.SetPods;
import io.redisreplicaset.operator.reconcile.secret.NamedSecrets;
import io.redisreplicaset.operator.reconcile.service.MasterEndpointSlices;
import io.redisreplicaset.operator.reconcile.volume.MemberPvcs;
import io.redisreplicaset.operator.reconcile.volume.SnapshotStore;
import io.redisreplicaset.operator.topology.model.DataLoss;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Restores a set's ID and its ownership of its pods after a cluster restore, a `kubectl replace` or an orphaning
/// delete.
///
/// The ID is stored with the data: on each PVC, and in each pod's arguments. The set's annotation only repeats it.
/// Other orphaned objects are adopted by the classes that write them: `ChildObjects`, [MasterEndpointSlices] and
/// [NamedSecrets].
public final class SetRecovery {
    /// The init container through which Velero's file system backup fills the volumes of a restored pod.
    private static final String VELERO_RESTORE = "restore-wait";

    private final OperatorEnvironment env;
    private final SetPods setPods;
    private final MasterEndpointSlices masterSlices;
    private final KubernetesClient client;
    private final SetEventSources sources;
    private final NamedSecrets secrets;

    public SetRecovery(
            OperatorEnvironment env, SetPods setPods, MasterEndpointSlices masterSlices, SetEventSources sources) {
        this.env = env;
        this.setPods = setPods;
        this.masterSlices = masterSlices;
        this.client = env.client();
        this.sources = sources;
        this.secrets = new NamedSecrets(client, env.metrics());
    }

    /// Returns a copy of the resource with the operator's annotations, such as the replica set ID, added back if
    /// they were lost. Makes no API request, so a standby operator can call it and it cannot block a failover.
    ///
    /// @param before the same resource in the previous reconcile
    public RedisReplicaSet withIdentity(RedisReplicaSet set, RedisReplicaSet before) {
        if (SetIdentity.on(set).isPresent()) {
            return set;
        }
        if (before.restoresVolumeSnapshot() && set.getStatus().master() == null) {
            return withAnnotations(set, restoring(set, SetIdentity.of(before)));
        }
        if (set.getStatus().epoch() == 0) {
            return set;
        }
        String identity = cached(set).identity();
        return identity.equals(SetIdentity.of(set))
                ? set
                : withAnnotations(set, Map.of(SetIdentity.ANNOTATION, identity));
    }

    private static RedisReplicaSet withAnnotations(RedisReplicaSet set, Map<String, String> annotations) {
        RedisReplicaSet copy = set.withSpec(set.getSpec(), set.getMetadata().getGeneration());
        copy.setMetadata(set.getMetadata().edit().addToAnnotations(annotations).build());
        return copy;
    }

    private static Map<String, String> restoring(RedisReplicaSet set, String setId) {
        return Map.of(
                SetIdentity.ANNOTATION,
                setId,
                RedisReplicaSet.RESTORING,
                set.getMetadata().getUid());
    }

    /// Takes the next step in adopting leftover PVCs and pods, and returns whether the reconcile may continue.
    /// Makes no API request once the replica set is running and owns a pod.
    ///
    /// @throws IllegalStateException if the VolumeSnapshot to restore from is unusable, or the replica set is being
    ///     deleted
    public RecoveryStep advance(RedisReplicaSet set) {
        StoredData data = cached(set);
        if (!setPods.of(set).isEmpty()
                || (ownsAccount(set) && data.orphanedPods().isEmpty())) {
            return inherit(data, OrphanedSecrets.none(set));
        }
        // Read PVCs and pods uncached: a restore creates them just before the set, so the caches may lag.
        data = live(set);
        OrphanedSecrets orphaned = OrphanedSecrets.read(secrets, set);
        List<Pod> copies = data.orphanedPods().stream()
                .filter(pod -> orphaned.areFromOtherNamespace() || InternalPasswordFile.isOfOtherNamespace(pod))
                .toList();
        if (!copies.isEmpty()) {
            return deletePods(set, copies, "were copied from another namespace");
        }
        if (set.getStatus().epoch() > 0 && !data.identity().equals(SetIdentity.of(set))) {
            annotate(set, Map.of(SetIdentity.ANNOTATION, data.identity()));
            return new RecoveryStep.Reread();
        }
        RecoveryStep step = inherit(data, orphaned);
        return step instanceof RecoveryStep.Proceed ? takeOver(data, orphaned) : step;
    }

    private boolean ownsAccount(RedisReplicaSet set) {
        return sources.accounts
                .get(new ResourceID(
                        Names.account(set.getMetadata().getName()),
                        set.getMetadata().getNamespace()))
                .filter(account -> account.hasOwnerReferenceFor(set))
                .isPresent();
    }

    private RecoveryStep inherit(StoredData data, OrphanedSecrets orphaned) {
        RedisReplicaSet set = data.set();
        return switch (RetainedVolumes.of(data, orphaned.holdInternalPassword())) {
            case RetainedVolumes.Nothing _ -> new RecoveryStep.Proceed();
            case RetainedVolumes.Blocked(String why) -> new RecoveryStep.Blocked(why);
            case RetainedVolumes.Mixed(Set<String> setIds) ->
                new RecoveryStep.Blocked(
                        "The PVCs or pods of this name belong to " + setIds.size() + " sets: "
                                + new TreeSet<>(setIds) + ". A PVC names its set in the annotation "
                                + SetIdentity.ANNOTATION
                                + ". For all sets but one, " + RetainedVolumes.SET_ASIDE
                                + " and delete their pods. A pod without a PVC loses its data, so first import that into another set.");
            case RetainedVolumes.Garbage(List<String> pvcs) ->
                new RecoveryStep.Wait("Waiting for Kubernetes to delete the PVCs " + String.join(", ", pvcs)
                        + ", which a deleted set of this name owns");
            case RetainedVolumes.SetAside(List<PersistentVolumeClaim> pvcs) -> {
                pvcs.forEach(pvc -> setAside(set, pvc));
                yield new RecoveryStep.Reread();
            }
            case RetainedVolumes.Volumes(String setId) -> {
                annotate(set, Map.of(SetIdentity.ANNOTATION, setId));
                env.emit(
                        set,
                        Reason.VOLUMES_INHERITED,
                        "Found the PVCs of an earlier set with this name: starting with their data");
                yield new RecoveryStep.Reread();
            }
            case RetainedVolumes.Pods(String setId) -> {
                annotate(set, Map.of(SetIdentity.ANNOTATION, setId));
                yield new RecoveryStep.Reread();
            }
            case RetainedVolumes.StaleIdentity _ -> {
                List<Pod> own = setPods.of(set);
                if (!own.isEmpty()) {
                    yield deletePods(set, own, "have lost their PVCs");
                }
                annotate(set, Collections.singletonMap(SetIdentity.ANNOTATION, null));
                yield new RecoveryStep.Reread();
            }
            case RetainedVolumes.Snapshot(String name) -> startFromSnapshot(data, name);
        };
    }

    private RecoveryStep startFromSnapshot(StoredData data, String snapshot) {
        RedisReplicaSet set = data.set();
        // Wait until old, terminating PVCs are gone. Otherwise one of them would be mistaken for the new PVC restored
        // from the VolumeSnapshot.
        Optional<PersistentVolumeClaim> terminating = data.pvcs().stream()
                .filter(PersistentVolumeClaim::isMarkedForDeletion)
                .findFirst();
        if (terminating.isPresent()) {
            return new RecoveryStep.Wait("The restore waits until the PVC "
                    + terminating.get().getMetadata().getName() + " is gone");
        }
        annotate(set, restoring(set, new SnapshotStore(client, set.getMetadata().getNamespace()).identityOn(snapshot)));
        return new RecoveryStep.Reread();
    }

    /// Adopts the orphaned pods. If only Secrets were left, this may be a restored copy of a replica set that still
    /// runs. It then gets a new internal password, so that it cannot connect to the original.
    private RecoveryStep takeOver(StoredData data, OrphanedSecrets orphaned) {
        RedisReplicaSet set = data.set();
        RedisReplicaSetSpec spec = set.getSpec();
        List<Pod> foreignPods = data.orphanedPods().stream()
                .filter(pod -> !runsIdentity(set, pod))
                .toList();
        if (!foreignPods.isEmpty() && spec.persistence().enabled()) {
            return deletePods(set, foreignPods, "belong to another set");
        }
        // Wait for Velero to restore the pods' volumes, because a rolling update may delete a pod once it is adopted.
        // If the Secrets are missing, waiting would deadlock: the pods need them to start, and the operator creates
        // them only after adoption.
        Optional<RecoveryStep> restoring =
                awaitVelero(data.orphanedPods()).filter(_ -> orphaned.holdInternalPassword());
        if (restoring.isPresent()) {
            return restoring.get();
        }
        if (!data.memberPods().isEmpty()) {
            adoptPods(data);
        } else if (orphaned.holdInternalPassword()) {
            orphaned.replaceInternalPassword(secrets);
            // Warn that a replica set restored without volumes starts empty. Skip the warning if its status was
            // restored too, because the next election then reports the data loss.
            if (!spec.persistence().enabled()
                    && spec.bootstrap() == null
                    && spec.source() == null
                    && set.getStatus().epoch() == 0) {
                String why = "this set was restored without running pods and has no volumes, so it starts empty";
                DataLoss.events(why, true).forEach(event -> env.emit(set, event.reason(), event.message()));
            }
        }
        return new RecoveryStep.Proceed();
    }

    private RecoveryStep deletePods(RedisReplicaSet set, List<Pod> pods, String why) {
        Optional<RecoveryStep> restoring = awaitVelero(pods);
        if (restoring.isPresent()) {
            return restoring.get();
        }
        OwnerChecks.requireLive(client, set);
        pods.stream().filter(pod -> !pod.isMarkedForDeletion()).forEach(setPods::delete);
        return new RecoveryStep.Wait("Waiting for the pods " + names(pods) + " to terminate: they " + why);
    }

    /// Returns a wait step while Velero is restoring the volumes of any of these pods. It writes the data through
    /// the pod, so the pod must not be deleted yet.
    private static Optional<RecoveryStep> awaitVelero(List<Pod> pods) {
        List<Pod> filling = pods.stream().filter(SetRecovery::isBeingRestored).toList();
        return filling.isEmpty()
                ? Optional.empty()
                : Optional.of(new RecoveryStep.Wait("Waiting for Velero to restore the volumes of " + names(filling)));
    }

    static boolean isBeingRestored(Pod pod) {
        return !PodFields.hasFinishedInit(pod, VELERO_RESTORE)
                && !pod.isMarkedForDeletion()
                && pod.getSpec().getInitContainers().stream()
                        .anyMatch(container -> VELERO_RESTORE.equals(container.getName()));
    }

    private static boolean runsIdentity(RedisReplicaSet set, Pod pod) {
        return SetIdentity.runBy(pod).equals(Optional.of(SetIdentity.of(set)));
    }

    private void adoptPods(StoredData data) {
        RedisReplicaSet set = data.set();
        List<Pod> orphans = data.orphanedPods().stream()
                .filter(pod -> runsIdentity(set, pod) && !InternalPasswordFile.isOfOtherNamespace(pod))
                .toList();
        if (!orphans.isEmpty()) {
            OwnerChecks.requireLive(client, set);
            orphans.forEach(pod -> setPods.setOwners(pod, Ownership.afterAdoption(set, pod)));
            env.emit(set, Reason.PODS_ADOPTED, "Adopted the pods " + names(orphans) + ", which had no owner");
        }
    }

    /// Writes back the owner references and annotations that a running replica set or its objects have lost. Runs
    /// in the background, so it cannot delay a failover.
    ///
    /// @param set the resource with its annotations restored by [#withIdentity]
    /// @param stored the resource as the API server last returned it
    public void repair(RedisReplicaSet set, RedisReplicaSet stored) {
        StoredData data = cached(set);
        adoptPods(data);
        masterSlices.adopt(set, setPods.labelled(set));
        if (SetIdentity.on(set).isPresent()
                && SetIdentity.on(stored).isEmpty()
                && set.getStatus().epoch() > 0) {
            annotate(set, Map.of(SetIdentity.ANNOTATION, SetIdentity.of(set)));
        }
        data.pvcs().forEach(this::protect);
    }

    /// Adds the annotations that stop GitOps tools from pruning the PVC, keeping values that the user has set.
    private void protect(PersistentVolumeClaim pvc) {
        Map<String, String> missing = new HashMap<>(PruneProtection.ANNOTATIONS);
        missing.keySet().removeAll(pvc.getMetadata().getAnnotations().keySet());
        if (!missing.isEmpty() && !pvc.isMarkedForDeletion()) {
            patchMetadata(pvc, Map.of("annotations", missing));
        }
    }

    private void setAside(RedisReplicaSet set, PersistentVolumeClaim pvc) {
        String name = pvc.getMetadata().getName();
        patchMetadata(pvc, Map.of("labels", Map.of(Labels.REPLACED, MemberPvcs.SET_ASIDE)));
        env.emit(
                set,
                Reason.VOLUME_REPLACED,
                "PVC " + name + " is left from an earlier shard. It is kept, but not used again",
                name);
    }

    private void patchMetadata(PersistentVolumeClaim pvc, Map<String, ?> metadata) {
        PersistentVolumeClaim patched = env.patch(pvc, Map.of("metadata", metadata));
        env.metrics().wrote("persistentvolumeclaim");
        sources.pvcs.handleRecentResourceUpdate(ResourceID.fromResource(pvc), patched, pvc);
    }

    private StoredData cached(RedisReplicaSet set) {
        return new StoredData(set, sources.pvcs.getSecondaryResources(set), setPods.labelled(set));
    }

    private StoredData live(RedisReplicaSet set) {
        Map<String, String> labels = Labels.selector(set.getMetadata().getName());
        return new StoredData(set, env.list(set, PersistentVolumeClaim.class, labels), setPods.readUncached(set));
    }

    /// Patches the set's annotations. The patch includes the UID, so that it cannot apply to a re-created set with
    /// the same name.
    private void annotate(RedisReplicaSet set, Map<String, ?> annotations) {
        Map<String, Object> metadata = Map.of("uid", set.getMetadata().getUid(), "annotations", annotations);
        env.patch(set, Map.of("metadata", metadata));
        env.metrics().wrote("annotation");
    }

    private static String names(List<Pod> pods) {
        return pods.stream().map(pod -> pod.getMetadata().getName()).sorted().collect(Collectors.joining(", "));
    }
}
