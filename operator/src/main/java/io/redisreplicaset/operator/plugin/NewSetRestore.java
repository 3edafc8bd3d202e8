package io.redisreplicaset.operator.plugin;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.OriginStatus;
import io.redisreplicaset.operator.desired.Labels;
import io.redisreplicaset.operator.desired.Names;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Restores into a new set that the user keeps.
record NewSetRestore(TargetSet original, String name, RestorePoint point, RestoreProgress progress) {
    /// Marks a set that `restore` has created, with the name of the original. No other set is ever changed.
    private static final String COPY_OF = RestoredSet.PREFIX + "copy-of";

    ObjectNode manifest() {
        ObjectNode manifest = RestoreManifest.ofCopy(original.subject(), name, point.bootstrap());
        RestoreManifest.growVolumes(manifest, original);
        manifest.withObject("/metadata/labels").put(COPY_OF, original.name());
        return manifest;
    }

    /// Fails unless the name is free, or is that of an earlier run that this one can continue.
    void check() throws PluginException {
        Optional<TargetSet> existing = original.sibling(name);
        if (existing.isPresent()) {
            if (!canContinue(existing.get())) {
                throw new PluginException("the set " + name + " exists, and is not a restore of this data. Choose"
                        + " another name with --into");
            }
            return;
        }
        NamedSet named = original.named().sibling(name);
        RestoredSet.create(named, manifest(), /* isDryRun= */ true);
        boolean isSharded = original instanceof TargetSet.Sharded;
        Map<String, String> label = Map.of(isSharded ? Labels.SHARDED_SET : Labels.SET, name);
        Optional<? extends HasMetadata> taken = Stream.<HasMetadata>concat(
                        named.labelled(PersistentVolumeClaim.class, label).stream(),
                        named.labelled(Pod.class, label).stream())
                .findFirst()
                .or(() -> named.find(Service.class));
        if (taken.isPresent()) {
            throw new PluginException("the " + taken.get().getKind() + " "
                    + taken.get().getMetadata().getName() + " exists, and a new set " + name
                    + " would use it. Choose another name with --into");
        }
    }

    /// The operator accepts another request until a replica set has started. Shards may each have loaded the first one.
    private boolean canContinue(TargetSet existing) {
        return original.name()
                        .equals(existing.resource().getMetadata().getLabels().get(COPY_OF))
                && (point.isRequestedBy(existing)
                        || (existing instanceof TargetSet.Single single
                                && single.resource().getStatus().rootEpoch() == 0));
    }

    private boolean awaitsOtherKeys(TargetSet existing) {
        return !point.bootstrap().equals(existing.bootstrap())
                && !existing.status().holds(ConditionType.RESTORED);
    }

    void run(boolean acceptsWarning) throws PluginException, InterruptedException {
        Optional<TargetSet> existing = original.sibling(name);
        progress.leave(
                name,
                "The set " + name + ", whose restore is not confirmed. To continue, run the command again with "
                        + point.option() + " as its data."
                        + " To give up, delete the set and its PVCs");
        if (existing.isEmpty()) {
            RestoredSet.create(original.named(), manifest(), /* isDryRun= */ false);
            progress.report("Created " + name);
        } else if (!point.isRequestedBy(existing.get()) || awaitsOtherKeys(existing.get())) {
            KubernetesClient client = original.named().client();
            var replace = Map.of("op", "replace", "path", "/spec/bootstrap", "value", point.bootstrap());
            client.resource(existing.get().resource())
                    .patch(
                            PatchContext.of(PatchType.JSON),
                            client.getKubernetesSerialization().asJson(List.of(replace)));
            progress.report("Changed the request of " + name + ", which had not started");
        } else if (existing.get().status().holds(ConditionType.RESTORED)) {
            progress.report(name + " was restored earlier, and keeps any writes that it has had since");
        }
        TargetSet set = original.sibling(name).orElseThrow(() -> new PluginException(name + " was deleted"));
        RestoredSet restored = new RestoredSet(set, point, acceptsWarning);
        restored.await(progress);
        // Until a replica has synced, only the first data node has the data.
        progress.await(() -> set.reread().replicaSets().stream()
                .filter(each ->
                        each.getStatus().readyReplicas() < each.getSpec().replicas())
                .findFirst()
                .map(each ->
                        each.getMetadata().getName() + ": " + each.getStatus().phaseReason()));
        OriginStatus origin = restored.verify();
        progress.clear(name);
        progress.report((name + " is ready. " + origin.sentence() + ". " + origin.caveats()).strip());
        progress.report("Applications connect with the Secret " + Names.connectionSecret(name)
                + ". The set takes no backups until you give it a spec.backup");
    }
}
