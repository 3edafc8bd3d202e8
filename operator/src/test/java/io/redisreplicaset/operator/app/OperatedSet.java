package io.redisreplicaset.operator.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.redisreplicaset.operator.api.ConditionStatus;
import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetSpec;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.SpecYaml;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A set, `cache` by default, as its user sees it through the API server.
record OperatedSet(KubernetesClient client, String namespace, String name) {
    static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final int DETECTION_MILLIS = 5_000;

    /// A late reply, or the machine's own CPU limit, which the data nodes inherit.
    private static final Pattern OF_BUSY_MACHINE =
            Pattern.compile("CpuThrottled|MasterSuspected.*(does not answer|cannot reach it)");

    OperatedSet(KubernetesClient client, String namespace) {
        this(client, namespace, "cache");
    }

    Resource<RedisReplicaSet> set() {
        return client.resources(RedisReplicaSet.class).inNamespace(namespace).withName(name);
    }

    void create(String spec) {
        client.resource(withSpec(spec)).create();
    }

    /// Merges fields, in YAML, into the spec.
    void patch(String fields) {
        merge("spec: " + fields);
    }

    /// @param name the annotation key without the operator's prefix
    /// @param value null removes the annotation
    void annotate(String name, @Nullable String value) {
        merge("metadata: {annotations: {%s/%s: %s}}"
                .formatted(RedisReplicaSet.GROUP, name, value == null ? "null" : "'" + value + "'"));
    }

    private void merge(String yaml) {
        var serialization = client.getKubernetesSerialization();
        set().patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        serialization.asJson(serialization.unmarshal(yaml, Map.class)));
    }

    /// Replaces the whole spec. An update would be refused whenever the operator has just written the status.
    void edit(String spec) {
        var replacement = Map.of("op", "replace", "path", "/spec", "value", patient(spec));
        set().patch(
                        PatchContext.of(PatchType.JSON),
                        client.getKubernetesSerialization().asJson(List.of(replacement)));
    }

    /// A long detection timeout keeps a busy machine from causing failovers. A kill is still detected at once.
    private static RedisReplicaSetSpec patient(String spec) {
        ObjectNode fields = (ObjectNode) SpecYaml.tree(spec);
        if (!fields.has("failover")) {
            fields.putObject("failover").put("detectionTimeoutMillis", DETECTION_MILLIS);
        }
        return SpecYaml.spec(fields.toString());
    }

    private RedisReplicaSet withSpec(String spec) {
        RedisReplicaSetSpec read = patient(spec);
        RedisReplicaSet set = new RedisReplicaSet();
        set.getMetadata().setName(name);
        set.getMetadata().setNamespace(namespace);
        set.setSpec(read);
        return set;
    }

    void awaitRunning() {
        awaitRunning(TIMEOUT);
    }

    void awaitRunning(Duration timeout) {
        await().atMost(timeout).untilAsserted(() -> {
            RedisReplicaSet set = set().get();
            RedisReplicaSetStatus status = set.getStatus();
            int nodes = set.getSpec().replicas();
            assertThat(status.phase()).isEqualTo(Phase.RUNNING);
            // A completed switchover reports Running before the data nodes are observed again.
            assertThat(status.phaseReason()).isEqualTo(nodes + " of " + nodes + " nodes serve");
            assertThat(status.readyReplicas()).isEqualTo(nodes);
            assertThat(status.conditions())
                    .filteredOn(condition -> condition.type() == ConditionType.PROGRESSING)
                    .allSatisfy(condition -> assertThat(condition.status()).isEqualTo(ConditionStatus.FALSE));
        });
    }

    RedisReplicaSetStatus status() {
        return set().get().getStatus();
    }

    String master() {
        return Objects.requireNonNull(status().master(), "there is a master");
    }

    /// Returns the name of the only pod that gets new connections of the master Service.
    String masterEndpoint() {
        List<String> ready = endpoints(true);
        assertThat(ready).hasSize(1);
        return ready.getFirst();
    }

    /// Returns the names of the master Service's pods that are ready and serving, or of those that are neither.
    List<String> endpoints(boolean areReady) {
        List<EndpointSlice> slices = client.discovery()
                .v1()
                .endpointSlices()
                .inNamespace(namespace)
                .withLabel("kubernetes.io/service-name", name)
                .list()
                .getItems();
        assertThat(slices).hasSize(1);
        assertThat(slices.getFirst().getEndpoints())
                .allMatch(endpoint -> endpoint.getConditions()
                        .getReady()
                        .equals(endpoint.getConditions().getServing()));
        return slices.getFirst().getEndpoints().stream()
                .filter(endpoint -> endpoint.getConditions().getReady() == areReady)
                .map(endpoint -> endpoint.getTargetRef().getName())
                .toList();
    }

    Map<String, String> roles() {
        Map<String, String> roles = new TreeMap<>();
        for (Pod pod : client.pods().inNamespace(namespace).list().getItems()) {
            roles.put(
                    pod.getMetadata().getName(),
                    String.valueOf(pod.getMetadata().getLabels().get("redisreplicaset.io/role")));
        }
        return roles;
    }

    Set<String> reasons() {
        return client.v1().events().inNamespace(namespace).list().getItems().stream()
                .map(event -> event.getReason())
                .collect(Collectors.toSet());
    }

    /// The namespace's Warning Events, as `Reason of object: message`.
    List<String> warnings() {
        return client.v1().events().inNamespace(namespace).withField("type", "Warning").list().getItems().stream()
                .map(event ->
                        event.getReason() + " of " + event.getInvolvedObject().getName() + ": " + event.getMessage())
                .toList();
    }

    /// Fails if anything in the namespace has had a Warning Event, other than those of a busy test machine.
    ///
    /// @param caused the reasons for which the test has given a cause
    void assertNoWarnings(Reason... caused) {
        assertThat(warnings())
                .filteredOn(warning -> !OF_BUSY_MACHINE.matcher(warning).lookingAt())
                .filteredOn(warning -> Stream.of(caused).noneMatch(reason -> warning.startsWith(reason.word() + " ")))
                .isEmpty();
    }

    /// Returns the resourceVersion of every object that the operator may write.
    Map<String, String> versions() {
        Map<String, String> versions = new TreeMap<>();
        Stream.concat(objects().stream(), Stream.of(set().get()))
                .forEach(object -> versions.put(
                        object.getKind() + "/" + object.getMetadata().getName(),
                        object.getMetadata().getResourceVersion()));
        return versions;
    }

    List<HasMetadata> objects() {
        return Stream.of(
                        client.pods().inNamespace(namespace).list().getItems(),
                        client.services().inNamespace(namespace).list().getItems(),
                        client.secrets().inNamespace(namespace).list().getItems(),
                        client.serviceAccounts().inNamespace(namespace).list().getItems(),
                        client.network()
                                .v1()
                                .networkPolicies()
                                .inNamespace(namespace)
                                .list()
                                .getItems(),
                        client.discovery()
                                .v1()
                                .endpointSlices()
                                .inNamespace(namespace)
                                .list()
                                .getItems(),
                        client.policy()
                                .v1()
                                .podDisruptionBudget()
                                .inNamespace(namespace)
                                .list()
                                .getItems())
                .<HasMetadata>flatMap(List::stream)
                .toList();
    }
}
