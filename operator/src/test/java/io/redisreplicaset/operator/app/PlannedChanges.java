package io.redisreplicaset.operator.app;

import static io.redisreplicaset.operator.app.OperatedSet.TIMEOUT;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.BindingBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimStatusBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.redisreplicaset.operator.Binding;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.desired.NodeSecret;
import io.redisreplicaset.operator.desired.TlsSecret;
import io.redisreplicaset.operator.profile.ProfileText;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import redis.clients.jedis.Jedis;

/// Day-2 operations as a user performs them. Each method returns when its change is complete. Also stands in for the
/// scheduler and the storage driver, which a bare API server lacks.
///
/// @param master opens a new connection to the master
record PlannedChanges(OperatedSet set, Supplier<Jedis> master) {
    private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);
    private static final String SWITCHOVER = "redisreplicaset.io/switchover-to";
    private static final int LIMIT_MIB = 512;

    void createSet() {
        create("{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: planned},"
                + " provisioner: example.com/none, allowVolumeExpansion: true}");
        set.create("{durability: Quorum, tls: {}, resources: {limits: {memory: " + LIMIT_MIB + "Mi}},"
                + " persistence: {enabled: true, size: 1Gi, storageClassName: planned}}");
        set.awaitRunning();
        eventually(() -> connectionValue("uri").startsWith("rediss:") && provideVolumes("1Gi"));
    }

    void switchOver(int round) {
        String target = "cache-" + (Integer.parseInt(set.master().substring("cache-".length())) + 1) % 3;
        annotate(SWITCHOVER, target);
        eventually(() -> set.master().equals(target)
                && !resource().require().getMetadata().getAnnotations().containsKey(SWITCHOVER));
        set.awaitRunning();
    }

    /// Rotates the application password, and the internal password of the operator and the data nodes.
    void rotatePasswords(int round) {
        for (String name : List.of("cache-auth", "cache-internal")) {
            secret(name).patch(MERGE, "{\"stringData\": {\"password\": \"" + name + round + "\"}}");
        }
        annotate("look", "rotated-" + round);
        eventually(() -> connectionValue("password").equals("cache-auth" + round)
                && passwordsOfTheSet().equals(List.of("cache-internal" + round))
                && hasCondition("ConfigApplied"));
    }

    private List<String> passwordsOfTheSet() {
        return NodeSecret.password(secret("cache-profile").require(), NodeSecret.PROFILE_KEY)
                .flatMap(text -> ProfileText.read(text + "\n"))
                .orElseThrow()
                .setPasswords();
    }

    /// Renews the certificate under a new CA, which is the slowest kind of renewal.
    void renewCertificate(int round) {
        String authority = connectionValue("ca.crt");
        secret("cache-tls-ca").delete();
        annotate("look", "renewed-" + round);
        eventually(() -> !connectionValue("ca.crt").contains(authority) && hasCondition("CertificateInForce"));
    }

    void growDisks(int round) {
        String size = (2 + round) + "Gi";
        set.patch("{persistence: {size: " + size + "}}");
        eventually(() -> provideVolumes(size) && hasCondition("VolumesHaveRoom"));
    }

    /// Binds each PVC with its requested capacity.
    ///
    /// @return whether all PVCs already had `size`
    private boolean provideVolumes(String size) {
        List<PersistentVolumeClaim> pvcs = client().persistentVolumeClaims()
                .inNamespace(set.namespace())
                .list()
                .getItems();
        boolean haveAll = pvcs.stream()
                .allMatch(pvc ->
                        new Quantity(size).equals(pvc.getStatus().getCapacity().get("storage")));
        for (PersistentVolumeClaim pvc : pvcs) {
            pvc.setStatus(new PersistentVolumeClaimStatusBuilder()
                    .withPhase("Bound")
                    .withCapacity(pvc.getSpec().getResources().getRequests())
                    .build());
            client().resource(pvc).updateStatus();
        }
        return haveAll;
    }

    /// Raises the memory limit by so little that the pods are resized in place.
    void raiseLimit(int round) {
        String revision = set.status().revision();
        set.patch("{resources: {limits: {memory: " + (LIMIT_MIB + 1 + round) + "Mi}}}");
        eventually(() -> !Objects.equals(revision, set.status().revision())
                && set.status().updatedReplicas() == 3);
    }

    void changeMaxmemory(int round) {
        String bytes = Long.toString((100L + round) << 20);
        set.patch("{config: {maxmemory: '" + bytes + "'}}");
        eventually(() -> {
            try (Jedis jedis = master.get()) {
                return jedis.configGet("maxmemory").containsValue(bytes);
            }
        });
    }

    /// Like `kubectl drain`, cordons the master's Kubernetes node and immediately deletes its pod.
    void drainMastersKubernetesNode(int round) {
        schedule();
        Resource<Pod> pod = client().pods().inNamespace(set.namespace()).withName(set.master());
        Pod leaving = pod.require();
        client().nodes()
                .withName(leaving.getSpec().getNodeName())
                .patch(MERGE, "{\"spec\": {\"unschedulable\": true}}");
        pod.delete();
        eventually(() -> !pod.require()
                        .getMetadata()
                        .getUid()
                        .equals(leaving.getMetadata().getUid())
                && pod.require().getStatus().getContainerStatuses().getFirst().getReady());
        set.awaitRunning();
    }

    /// Binds each unscheduled pod to a new Kubernetes node.
    private void schedule() {
        for (Pod pod : client().pods().inNamespace(set.namespace()).list().getItems()) {
            if (pod.getSpec().getNodeName() == null) {
                String name = pod.getMetadata().getName();
                String host = "under-" + pod.getMetadata().getUid();
                create("{apiVersion: v1, kind: Node, metadata: {name: " + host + "}}");
                client().raw(
                                "/api/v1/namespaces/" + set.namespace() + "/pods/" + name + "/binding",
                                "POST",
                                new BindingBuilder()
                                        .withNewMetadata()
                                        .withName(name)
                                        .endMetadata()
                                        .withNewTarget()
                                        .withKind("Node")
                                        .withName(host)
                                        .endTarget()
                                        .build());
            }
        }
    }

    /// Returns the current content of the connection Secret.
    static Binding binding(OperatedSet set) {
        return new Binding(TlsSecret.files(set.client()
                .secrets()
                .inNamespace(set.namespace())
                .withName("cache-connection")
                .require()));
    }

    private String connectionValue(String key) {
        return binding(set).files().getOrDefault(key, "");
    }

    private boolean hasCondition(String reason) {
        return set.status().conditions().stream().anyMatch(each -> each.reason().equals(reason));
    }

    /// Any annotation makes the operator read the Secrets now, and not within a minute.
    private void annotate(String name, String value) {
        resource().patch(MERGE, "{\"metadata\": {\"annotations\": {\"" + name + "\": \"" + value + "\"}}}");
    }

    /// Polls infrequently, because polling takes CPU time from the processes being measured.
    static void eventually(Callable<Boolean> condition) {
        await().atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptions()
                .until(condition);
    }

    private void create(String yaml) {
        client().resource("---\n" + yaml).create();
    }

    private Resource<RedisReplicaSet> resource() {
        return client().resources(RedisReplicaSet.class)
                .inNamespace(set.namespace())
                .withName("cache");
    }

    private Resource<Secret> secret(String name) {
        return client().secrets().inNamespace(set.namespace()).withName(name);
    }

    private KubernetesClient client() {
        return set.client();
    }
}
