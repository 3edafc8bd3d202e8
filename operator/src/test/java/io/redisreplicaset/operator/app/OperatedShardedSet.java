package io.redisreplicaset.operator.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesResourceList;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.autoscaling.v1.Scale;
import io.fabric8.kubernetes.client.dsl.NonNamespaceOperation;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisShardedSet;
import io.redisreplicaset.operator.api.RedisShardedSetStatus;
import io.redisreplicaset.operator.api.SpecYaml;
import io.redisreplicaset.operator.desired.Names;
import io.redisreplicaset.operator.desired.Ownership;
import io.redisreplicaset.operator.desired.ShardSets;
import io.redisreplicaset.operator.desired.TlsSecret;
import io.redisreplicaset.operator.node.NodeConnection;
import io.redisreplicaset.operator.node.TestNodeClient;
import io.redisreplicaset.operator.tls.Credentials;
import io.redisreplicaset.operator.tls.InvalidTlsSecretException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/// A sharded set as its user sees it. It also stands in for kube-proxy and the garbage collector, which a lone API
/// server lacks.
record OperatedShardedSet(OperatedNamespace here, String name) {
    static final Duration TIMEOUT = Duration.ofMinutes(2);

    Resource<RedisShardedSet> resource() {
        return all(RedisShardedSet.class).withName(name);
    }

    void create(String spec) {
        RedisShardedSet set = new RedisShardedSet();
        set.getMetadata().setName(name);
        set.setSpec(SpecYaml.shardedSet(name, spec).getSpec());
        all(RedisShardedSet.class).resource(set).create();
    }

    /// Merges fields, in YAML, into the resource.
    void merge(String yaml) {
        var serialization = here.set().client().getKubernetesSerialization();
        String json = serialization.asJson(serialization.unmarshal(yaml, Map.class));
        resource().patch(PatchContext.of(PatchType.JSON_MERGE), json);
    }

    /// Writes the scale subresource without a precondition, as `kubectl scale` does.
    void scale(int shards) {
        Scale scale = resource().scale();
        scale.getMetadata().setResourceVersion(null);
        scale.getSpec().setReplicas(shards);
        resource().scale(scale);
    }

    RedisShardedSetStatus status() {
        return resource().require().getStatus();
    }

    OperatedSet shard(int index) {
        String shard = ShardSets.name(resource().require(), index);
        return new OperatedSet(here.set().client(), here.set().namespace(), shard);
    }

    void awaitPhase(Phase phase, String reason) {
        await().atMost(TIMEOUT).untilAsserted(() -> {
            RedisShardedSet set = resource().require();
            RedisShardedSetStatus status = set.getStatus();
            if (status.phaseReason().contains("is not owned by this set")) {
                // A reconcile that was under way can create an object after its owner's deletion.
                collectGarbage();
            }
            assertThat(status.observedGeneration()).isEqualTo(set.getMetadata().getGeneration());
            assertThat(status.phase()).as("%s", status).isEqualTo(phase);
            assertThat(status.phaseReason()).contains(reason);
        });
    }

    void awaitRunning(int shards) {
        awaitPhase(Phase.RUNNING, shards + " shard");
    }

    /// Returns the entries of the connection Secret, once that exists.
    Map<String, String> connection() {
        return TlsSecret.files(await().pollDelay(Duration.ZERO)
                .until(all(Secret.class).withName(name + "-connection")::get, Objects::nonNull));
    }

    /// Sends a command to the first shard with the published password, and follows a redirect.
    String call(String... words) throws IOException, InvalidTlsSecretException {
        String reply = callShard(shard(0).name(), words);
        if (!reply.startsWith("-MOVED ")) {
            return reply;
        }
        Service target = all(Service.class).list().getItems().stream()
                .filter(service -> reply.endsWith(" " + service.getSpec().getClusterIP() + ":6379"))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no Service has the address in " + reply));
        return callShard(target.getMetadata().getName(), words);
    }

    String callShard(String shard, String... words) throws IOException, InvalidTlsSecretException {
        String master = new OperatedSet(here.set().client(), here.set().namespace(), shard).master();
        String address = all(Pod.class).withName(master).require().getStatus().getPodIP();
        Map<String, String> connection = connection();
        Optional<SSLContext> tls =
                connection.containsKey("ssl") ? Optional.of(credentials(0).context()) : Optional.empty();
        try (NodeConnection node = NodeConnection.open(address, 6379, tls, List.of(), OperatedSet.TIMEOUT)) {
            TestNodeClient.ask(node, "AUTH", Objects.requireNonNull(connection.get("password")));
            return TestNodeClient.ask(node, words);
        }
    }

    Credentials credentials(int index) throws InvalidTlsSecretException {
        String secret = Names.nodesTlsSecret(shard(index).name());
        return Credentials.read(secret, TlsSecret.files(here.secret(secret)));
    }

    /// Deletes the objects whose owner is gone.
    void collectGarbage() {
        deleteOwnerless(all(RedisReplicaSet.class).list().getItems());
        deleteOwnerless(here.set().objects());
    }

    private void deleteOwnerless(List<? extends HasMetadata> objects) {
        List<HasMetadata> owners =
                new ArrayList<>(all(RedisShardedSet.class).list().getItems());
        owners.addAll(all(RedisReplicaSet.class).list().getItems());
        objects.stream()
                .filter(Ownership::hasController)
                .filter(object -> owners.stream().noneMatch(object::hasOwnerReferenceFor))
                .forEach(object -> here.set().client().resource(object).delete());
    }

    <T extends HasMetadata> NonNamespaceOperation<T, KubernetesResourceList<T>, Resource<T>> all(Class<T> kind) {
        return here.set().client().resources(kind).inNamespace(here.set().namespace());
    }
}
