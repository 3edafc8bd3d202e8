package io.redisreplicaset.operator.desired;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;
import static org.assertj.core.api.Assertions.tuple;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.Volume;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.api.SpecYaml;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class NodePodsTest {
    private static final String IMAGE = "registry.example.com/node:1";

    @Test
    void the_image_pull_policy_defaults_to_if_not_present_and_can_be_overridden() {
        assertThat(container("{}").getImage()).isEqualTo(IMAGE);
        assertThat(container("{}").getImagePullPolicy()).isEqualTo("IfNotPresent");
        assertThat(container("imagePullPolicy: Never").getImagePullPolicy()).isEqualTo("Never");
    }

    @Test
    void a_pod_is_labelled_by_set_node_role_and_revision() {
        Pod pod = pod("{}", 2, NodeRole.REPLICA);

        assertThat(pod.getMetadata().getName()).isEqualTo("cache-2");
        assertThat(pod.getMetadata().getLabels())
                .containsEntry("redisreplicaset.io/set", "cache")
                .containsEntry("redisreplicaset.io/node", "cache-2")
                .containsEntry("redisreplicaset.io/role", "replica")
                .containsEntry("redisreplicaset.io/revision", PodRevision.of(SpecYaml.spec("{}"), IMAGE));
    }

    @Test
    void user_labels_never_override_operator_labels() {
        // Validation rejects such a spec; this tests the second line of defense.
        Pod pod = pod("podLabels: {redisreplicaset.io/role: master, team: a}", 0, NodeRole.REPLICA);

        assertThat(pod.getMetadata().getLabels())
                .containsEntry("redisreplicaset.io/role", "replica")
                .containsEntry("team", "a");
    }

    @Test
    void the_set_owns_its_pods() {
        assertThat(pod("{}", 0, NodeRole.MASTER).getMetadata().getOwnerReferences())
                .singleElement()
                .satisfies(owner -> {
                    assertThat(owner.getApiVersion()).isEqualTo("redisreplicaset.io/v1alpha1");
                    assertThat(owner.getKind()).isEqualTo("RedisReplicaSet");
                    assertThat(owner.getName()).isEqualTo("cache");
                    assertThat(owner.getUid()).isEqualTo("2f6c0f3e-5f0e-4a54-9d7b-4c9a33a3d0a1");
                    assertThat(owner.getController()).isTrue();
                });
    }

    @Test
    void the_command_line_has_the_node_identity_and_the_user_settings() {
        assertThat(container("""
            replicas: 3
            durability: Quorum
            failover: {detectionTimeoutMillis: 700, isolationTimeoutMillis: 500}
            config: {timeout: "10", databases: "4"}
            """).getArgs())
                .containsExactly(
                        "--port",
                        "6379",
                        "--dir",
                        "/data",
                        "--admin-port",
                        "9121",
                        "--replicaset-id",
                        "2f6c0f3e-5f0e-4a54-9d7b-4c9a33a3d0a1",
                        "--replicaset-master-port",
                        "6378",
                        "--replicaset-sentinel-port",
                        "26379",
                        "--replicaset-name",
                        "cache-0",
                        "--replicaset-password-file",
                        "/etc/rrs-internal/password-in-$(RRS_NODE_NAMESPACE)",
                        "--replicaset-profile-file",
                        "/etc/rrs-profile/profile",
                        "--replicaset-profile-copy",
                        "/tmp/profile",
                        "--replicaset-durability",
                        "quorum",
                        "--replicaset-detection-timeout",
                        "700",
                        "--replicaset-isolation",
                        "close-writes",
                        "--replicaset-isolation-timeout",
                        "500",
                        "--databases",
                        "4",
                        "--repl-diskless-sync-delay",
                        "0",
                        "--save",
                        "");
    }

    @Test
    void rdb_snapshots_are_enabled_with_persistence() {
        assertThat(container("persistence: {enabled: true, size: 1Gi}").getArgs())
                .containsSequence("--save", "3600 1 300 100 60 10000");
        assertThat(container("{}").getArgs()).containsSequence("--save", "");
    }

    @Test
    void passwords_are_passed_only_as_files() {
        Pod pod = pod("{}", 0, NodeRole.MASTER);
        Container container = pod.getSpec().getContainers().getFirst();

        assertThat(volume(pod, "password").getSecret().getSecretName()).isEqualTo("cache-auth");
        assertThat(volume(pod, "password").getSecret().getDefaultMode()).isEqualTo(0440);
        assertThat(volume(pod, "internal").getSecret().getSecretName()).isEqualTo("cache-internal");
        assertThat(volume(pod, "internal").getSecret().getDefaultMode()).isEqualTo(0440);
        assertThat(container.getEnv())
                .extracting(EnvVar::getName, EnvVar::getValue)
                .containsExactly(
                        tuple("RRS_NODE_PASSWORD_FILE", "/etc/rrs/password"),
                        tuple("RRS_NODE_GRACE_PERIOD_SECONDS", "30"),
                        tuple("RRS_NODE_NAMESPACE", null));
        assertThat(container.getEnv().getFirst().getValueFrom()).isNull();
        assertThat(container.getEnv().getLast().getValueFrom().getSecretKeyRef())
                .isNull();
        assertThat(container.getEnvFrom()).isEmpty();
        assertThat(container.getArgs())
                .filteredOn(argument -> argument.contains("pass") || argument.contains("auth"))
                .containsExactly("--replicaset-password-file", "/etc/rrs-internal/password-in-$(RRS_NODE_NAMESPACE)");
    }

    @Test
    void a_user_supplied_password_secret_is_mounted_at_the_standard_path() {
        Pod pod = pod("auth: {secretRef: {name: mine, key: redis.password}}", 0, NodeRole.MASTER);

        assertThat(volume(pod, "password").getSecret().getSecretName()).isEqualTo("mine");
        assertThat(volume(pod, "password").getSecret().getItems())
                .singleElement()
                .satisfies(item -> {
                    assertThat(item.getKey()).isEqualTo("redis.password");
                    assertThat(item.getPath()).isEqualTo("password");
                });
    }

    @Test
    void a_pod_runs_with_minimal_privileges() {
        Pod pod = pod("{}", 0, NodeRole.MASTER);

        assertThat(pod.getSpec().getAutomountServiceAccountToken()).isFalse();
        assertThat(pod.getSpec().getEnableServiceLinks()).isFalse();
        assertThat(pod.getSpec().getSecurityContext().getRunAsNonRoot()).isTrue();
        assertThat(pod.getSpec().getSecurityContext().getRunAsUser()).isEqualTo(10_001);
        assertThat(pod.getSpec().getSecurityContext().getFsGroup()).isEqualTo(10_001);
        assertThat(pod.getSpec().getSecurityContext().getSeccompProfile().getType())
                .isEqualTo("RuntimeDefault");
        Container container = pod.getSpec().getContainers().getFirst();
        assertThat(container.getSecurityContext().getAllowPrivilegeEscalation()).isFalse();
        assertThat(container.getSecurityContext().getReadOnlyRootFilesystem()).isTrue();
        assertThat(container.getSecurityContext().getCapabilities().getDrop()).containsExactly("ALL");
    }

    @Test
    void data_is_on_a_pvc_with_persistence_and_in_an_empty_dir_without() {
        assertThat(volume(pod("{}", 1, NodeRole.REPLICA), "data").getEmptyDir()).isNotNull();
        assertThat(volume(pod("persistence: {enabled: true, size: 1Gi}", 1, NodeRole.REPLICA), "data")
                        .getPersistentVolumeClaim()
                        .getClaimName())
                .isEqualTo("data-cache-1");
    }

    @Test
    void pods_get_the_default_hostname_spread_constraint_even_if_an_affinity_is_set() {
        assertThat(pod("{}", 0, NodeRole.MASTER).getSpec().getTopologySpreadConstraints())
                .singleElement()
                .satisfies(spread -> {
                    assertThat(spread.getTopologyKey()).isEqualTo("kubernetes.io/hostname");
                    assertThat(spread.getWhenUnsatisfiable()).isEqualTo("ScheduleAnyway");
                    assertThat(spread.getLabelSelector().getMatchLabels())
                            .containsExactly(entry("redisreplicaset.io/set", "cache"));
                });
        Pod placed = pod(
                "affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution:"
                        + " [{topologyKey: zone}]}}",
                0,
                NodeRole.MASTER);
        assertThat(placed.getSpec().getTopologySpreadConstraints())
                .isEqualTo(pod("{}", 0, NodeRole.MASTER).getSpec().getTopologySpreadConstraints());
        assertThat(placed.getSpec().getAffinity().getPodAntiAffinity()).isNotNull();
    }

    @Test
    void a_user_spread_constraint_gets_the_pod_selector_and_replaces_the_default_for_its_topology_key() {
        String spec = "{topology: {zoneSpread: Preferred}, topologySpreadConstraints:"
                + " [{topologyKey: kubernetes.io/hostname, maxSkew: 1, whenUnsatisfiable: DoNotSchedule}]}";

        assertThat(pod(spec, 0, NodeRole.MASTER).getSpec().getTopologySpreadConstraints())
                .allSatisfy(spread -> assertThat(spread.getLabelSelector().getMatchLabels())
                        .containsExactly(entry("redisreplicaset.io/set", "cache")))
                .extracting(spread -> spread.getTopologyKey() + " " + spread.getWhenUnsatisfiable())
                .containsExactly("topology.kubernetes.io/zone ScheduleAnyway", "kubernetes.io/hostname DoNotSchedule");
    }

    @Test
    void a_pod_with_a_pvc_gets_a_tmp_empty_dir_only_if_it_has_a_sidecar() {
        String volume = "persistence: {enabled: true, size: 1Gi}";
        String sidecar = "{" + volume + ", podTemplate: {containers: [{name: beside, image: a}]}}";

        assertThat(pod(volume, 0, NodeRole.MASTER).getSpec().getVolumes()).allMatch(each -> each.getEmptyDir() == null);
        assertThat(container(volume).getArgs()).contains("/dev/shm/profile");
        assertThat(container(sidecar).getArgs()).contains("/tmp/profile");
        assertThat(volume(pod(sidecar, 0, NodeRole.MASTER), "tmp").getEmptyDir())
                .isNotNull();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {}                                                                         | true
            {replicas: 1, persistence: {enabled: true, size: 1Gi}}                     | true
            {replicas: 1}                                                              | false
            {podDisruptionBudget: {enabled: false}}                                    | false
            {podAnnotations: {cluster-autoscaler.kubernetes.io/safe-to-evict: "false"}} | false
            {inheritedMetadata: {annotations: {cluster-autoscaler.kubernetes.io/safe-to-evict: "false"}}} | false
            """)
    void safe_to_evict_is_true_unless_the_pod_holds_the_only_copy_or_has_no_pdb_or_the_user_overrides_it(
            String spec, String safe) {
        assertThat(pod(spec, 0, NodeRole.MASTER).getMetadata().getAnnotations())
                .containsEntry("cluster-autoscaler.kubernetes.io/safe-to-evict", safe);
    }

    @Test
    void jvm_heap_and_direct_memory_sizes_are_set_only_if_the_pod_has_a_memory_limit() {
        assertThat(container("resources: {limits: {memory: 1Gi}}").getEnv()).anySatisfy(variable -> {
            assertThat(variable.getName()).isEqualTo("JDK_JAVA_OPTIONS");
            assertThat(variable.getValue()).isEqualTo("-Xmx204m -XX:MaxDirectMemorySize=204m");
        });
        assertThat(container("resources: {requests: {memory: 1Gi}}").getEnv())
                .noneMatch(variable -> variable.getName().equals("JDK_JAVA_OPTIONS"));
    }

    @Test
    void only_the_readiness_probe_depends_on_replication() {
        Container container = container("{}");

        assertThat(path(container.getReadinessProbe())).isEqualTo("/readyz");
        assertThat(container.getReadinessProbe().getPeriodSeconds()).isEqualTo(1);
        assertThat(List.of(container.getStartupProbe(), container.getLivenessProbe()))
                .allSatisfy(probe -> assertThat(path(probe)).isEqualTo("/livez"));
    }

    @Test
    void a_node_has_a_dns_name_that_outlives_its_pod() {
        Pod pod = pod("{}", 1, NodeRole.REPLICA);

        assertThat(pod.getSpec().getHostname() + "." + pod.getSpec().getSubdomain() + ".shop.svc")
                .isEqualTo("cache-1.cache-nodes.shop.svc")
                .isEqualTo(Names.host(SpecYaml.set("cache", "{}"), 1));
    }

    private static Pod pod(String spec, int ordinal, NodeRole role) {
        return SampleObjectsTest.pod(SpecYaml.set("cache", spec), ordinal, role, IMAGE);
    }

    private static Container container(String spec) {
        return pod(spec, 0, NodeRole.MASTER).getSpec().getContainers().getFirst();
    }

    private static Volume volume(Pod pod, String name) {
        return pod.getSpec().getVolumes().stream()
                .filter(volume -> volume.getName().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static String path(Probe probe) {
        return probe.getHttpGet().getPath();
    }
}
