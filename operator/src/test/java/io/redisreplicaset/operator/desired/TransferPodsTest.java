package io.redisreplicaset.operator.desired;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.redisreplicaset.operator.api.ArchiveChoice;
import io.redisreplicaset.operator.api.BackupChoice;
import io.redisreplicaset.operator.api.BackupPolicy;
import io.redisreplicaset.operator.api.BackupSpec;
import io.redisreplicaset.operator.api.BackupStatus;
import io.redisreplicaset.operator.api.BackupStore;
import io.redisreplicaset.operator.api.DecryptionSpec;
import io.redisreplicaset.operator.api.MetadataSpec;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetBackup;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.SpecYaml;
import io.redisreplicaset.operator.api.TransferResources;
import io.redisreplicaset.operator.transfer.TestKey;
import io.redisreplicaset.operator.transfer.TransferCommand;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/// Tests the pods that access a backup store: those of backup Jobs, the archiver, and the first pod of a restored set.
final class TransferPodsTest {
    private static final String ROLE = "{s3: {bucket: b, serviceAccountName: backups}}";

    private static RedisReplicaSet set(String spec) {
        RedisReplicaSet set = SpecYaml.set("cache", spec);
        set.setMetadata(new ObjectMetaBuilder()
                .withName("cache")
                .withNamespace("shop")
                .withUid("4567cdef-ab")
                .withCreationTimestamp(Instant.EPOCH.toString())
                .build());
        set.setStatus(RedisReplicaSetStatus.empty());
        return set;
    }

    private static BackupStore store(String yaml) {
        return Objects.requireNonNull(
                        SpecYaml.spec("{backup: {store: " + yaml + "}}").backup())
                .store();
    }

    private static RedisReplicaSetBackup backup(String store) {
        RedisReplicaSetBackup backup = RedisReplicaSetBackup.of(
                new ObjectMetaBuilder()
                        .withName("nightly")
                        .withNamespace("shop")
                        .withUid("0123abcd-ef")
                        .withCreationTimestamp(Instant.EPOCH.toString())
                        .build(),
                "cache");
        backup.setStatus(BackupStatus.NEW.withNextAttempt("uid", "cache-1", store(store), Instant.EPOCH));
        return backup;
    }

    private static List<Job> jobs(RedisReplicaSetBackup backup, String spec) {
        return List.of(
                BackupJobs.saving(backup, set(spec), "image"),
                BackupJobs.removing(backup, Optional.of(set(spec)), "image"));
    }

    private static Pod archiver(String spec) {
        RedisReplicaSet set = set(spec);
        BackupPolicy policy = Objects.requireNonNull(set.backupPolicy());
        return ArchiverPod.of(set, policy, Objects.requireNonNull(policy.archive()), List.of(set), "image");
    }

    private static RestoreContainer.Source source(String store) {
        return new RestoreContainer.Source(store(store), "a.rdb", Optional.empty(), Optional.empty());
    }

    private static Pod restoring(String store) {
        return restoring(source(store));
    }

    private static Pod restoring(RestoreContainer.Source source) {
        Pod pod = new PodBuilder()
                .withNewMetadata()
                .endMetadata()
                .withNewSpec()
                .withServiceAccountName("cache")
                .addNewInitContainer()
                .withName("setup")
                .endInitContainer()
                .addNewContainer()
                .withName("node")
                .endContainer()
                .endSpec()
                .build();
        return RestoreContainer.addTo(pod, source, "a.rdb", "image");
    }

    @Test
    void job_metadata_from_the_backup_overrides_the_backup_policy_which_overrides_inherited_metadata() {
        RedisReplicaSetBackup backup = backup(ROLE);
        backup.setSpec(new BackupSpec(
                "cache", null, new MetadataSpec(Map.of("c", "backup", BackupJobs.SET_LABEL, "other"), Map.of())));
        String spec = """
            inheritedMetadata: {labels: {a: set, b: set, c: set}, annotations: {team: shop}}
            backup:
              store: {claimName: c}
              jobMetadata: {labels: {b: policy, c: policy}, annotations: {linkerd.io/inject: disabled}}
            """;

        assertThat(jobs(backup, spec))
                .flatMap(job ->
                        List.of(job.getMetadata(), job.getSpec().getTemplate().getMetadata()))
                .hasSize(4)
                .allSatisfy(metadata -> {
                    assertThat(metadata.getLabels())
                            .containsAllEntriesOf(
                                    Map.of("a", "set", "b", "policy", "c", "backup", BackupJobs.SET_LABEL, "cache"));
                    assertThat(metadata.getAnnotations())
                            .isEqualTo(Map.of("team", "shop", "linkerd.io/inject", "disabled"));
                });
    }

    /// Another revision would make an upgrade of the operator replace every archiver.
    @Test
    void an_archiver_with_the_defaults_has_the_revision_of_earlier_releases() {
        Pod pod = archiver("{backup: {store: {claimName: c}, archive: {}}}");

        assertThat(pod.getMetadata().getLabels().get(Labels.REVISION)).isEqualTo("5eee2ab32c");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {}                         | {cpu=100m, memory=256Mi} {cpu=1, memory=256Mi} -Xmx96m
        {limits: {cpu: 500m}}      | {memory=256Mi} {cpu=500m, memory=256Mi} -Xmx96m
        {limits: {memory: 1Gi}}    | {cpu=100m} {cpu=1, memory=1Gi} -Xmx384m
        {limits: {memory: 100Mi}}  | {cpu=100m} {cpu=1, memory=100Mi} -Xmx48m
        {requests: {memory: 1Gi}}  | {cpu=100m, memory=1Gi} {cpu=1} -Xmx96m
        """)
    void the_backup_resources_size_the_jobs_and_the_archiver(String resources, String expected) {
        String spec = "{backup: {store: {claimName: c}, archive: {}, resources: " + resources + "}}";

        assertThat(jobs(backup(ROLE), spec)).map(TransferPodsTest::size).containsOnly(expected);
        assertThat(size(archiver(spec).getSpec().getContainers().getFirst())).isEqualTo(expected);
    }

    @Test
    void the_resources_of_a_backup_replace_those_of_its_set() {
        RedisReplicaSetBackup backup = backup(ROLE);
        backup.setSpec(new BackupSpec(
                "cache", null, null, new TransferResources(Map.of(), Map.of("memory", new Quantity("512Mi")))));

        assertThat(jobs(backup, "{backup: {store: {claimName: c}, resources: {limits: {cpu: 2}}}}"))
                .map(TransferPodsTest::size)
                .containsOnly("{cpu=100m} {cpu=1, memory=512Mi} -Xmx192m");
    }

    @Test
    void the_heap_of_a_restore_follows_the_memory_limit_of_its_data_node() {
        Pod node = new PodBuilder()
                .withNewSpec()
                .addNewContainer()
                .withNewResources()
                .addToLimits("memory", new Quantity("512Mi"))
                .endResources()
                .endContainer()
                .endSpec()
                .build();

        Pod pod = RestoreContainer.addTo(node, source(ROLE), "the backup a.rdb", "image");

        assertThat(size(pod.getSpec().getInitContainers().getLast())).isEqualTo("{} {memory=512Mi} -Xmx192m");
    }

    @Test
    void an_archiver_with_a_spool_volume_has_no_empty_dir_that_would_stop_a_drain() {
        Pod pod = archiver("{backup: {store: {claimName: c}, archive: {spoolVolume: {storageClassName: fast}}}}");

        assertThat(pod.getSpec().getVolumes()).allMatch(volume -> volume.getEmptyDir() == null);
        assertThat(pod.getSpec().getVolumes())
                .filteredOn(volume -> volume.getEphemeral() != null)
                .map(volume -> volume.getEphemeral().getVolumeClaimTemplate().getSpec())
                .map(pvc -> pvc.getStorageClassName() + " " + pvc.getResources().getRequests())
                .containsExactly("fast {storage=1Gi}");
    }

    private static String size(Job job) {
        return size(job.getSpec().getTemplate().getSpec().getContainers().getFirst());
    }

    private static String size(Container container) {
        return container.getResources().getRequests() + " "
                + container.getResources().getLimits() + " "
                + container.getEnv().getFirst().getValue();
    }

    @Test
    void a_job_with_pod_identity_runs_as_the_service_account_and_mounts_no_keys() {
        assertThat(jobs(backup(ROLE), "{}"))
                .map(job -> job.getSpec().getTemplate().getSpec())
                .allSatisfy(pod -> {
                    Container container = pod.getContainers().getFirst();
                    assertThat(pod.getServiceAccountName()).isEqualTo("backups");
                    assertThat(pod.getAutomountServiceAccountToken()).isFalse();
                    assertThat(container.getArgs())
                            .contains("--pod-identity")
                            .noneMatch(each -> each.startsWith("--keys"));
                    assertThat(container.getVolumeMounts())
                            .noneMatch(mount -> mount.getMountPath().equals("/store"));
                });
    }

    @Test
    void every_s3_field_is_passed_to_the_transfer_command() {
        Pod pod = restoring("""
            {s3: {bucket: b, region: r, endpoint: 'https://s3', secretName: ca, serviceAccountName: backups,
              stsEndpoint: 'https://sts', virtualHosted: true, proxy: 'http://proxy:3128',
              serverSideEncryption: 'aws:kms', kmsKeyId: alias/k}}\
            """);
        List<String> arguments = pod.getSpec().getInitContainers().getLast().getArgs();

        CommandLine.ParseResult parsed = new CommandLine(TransferCommand.class)
                .parseArgs(arguments.stream().skip(1).toArray(String[]::new));

        assertThat(parsed.subcommand().matchedOptions())
                .map(option -> option.longestName() + " " + option.getValue())
                .contains(
                        "--bucket b",
                        "--region r",
                        "--endpoint https://s3",
                        "--keys /store",
                        "--pod-identity true",
                        "--sts-endpoint https://sts",
                        "--virtual-hosted true",
                        "--proxy http://proxy:3128",
                        "--sse aws:kms",
                        "--sse-kms-key-id alias/k");
    }

    /// Otherwise an upgrade of the operator would replace a pod that is restoring.
    @Test
    void a_restore_pod_with_the_arguments_and_service_account_of_earlier_releases_is_up_to_date() {
        String store = "{s3: {bucket: b, region: r, endpoint: 'https://s3', secretName: k}}";
        Pod pod = restoring(store);
        Container container = pod.getSpec().getInitContainers().getLast();
        String earlier = "transfer restore --report=/dev/termination-log --bucket=b --keys=/store"
                + " --endpoint=https://s3 --region=r --path=a.rdb --into=/data";

        assertThat(pod.getSpec().getServiceAccountName()).isEqualTo("cache");
        assertThat(String.join(" ", container.getArgs())).startsWith(earlier + " --request=a.rdb --id=");

        container.setArgs(List.of(earlier.split(" ")));
        assertThat(RestoreContainer.isOutdated(pod, Optional.of(source(store)))).isFalse();
        assertThat(RestoreContainer.hasOtherRequest(pod, "a.rdb")).isFalse();
    }

    @Test
    void only_the_restore_container_gets_the_aws_identity() {
        Pod pod = restoring(ROLE);

        assertThat(pod.getSpec().getServiceAccountName()).isEqualTo("backups");
        assertThat(pod.getMetadata().getAnnotations()).containsEntry("eks.amazonaws.com/skip-containers", "setup,node");
    }

    @Test
    void every_pod_of_an_azure_store_asks_aks_for_its_identity_and_only_the_restore_container_gets_it() {
        String store = "{azure: {account: acct, container: backups, serviceAccountName: backups}}";
        List<Pod> pods =
                new ArrayList<>(List.of(restoring(store), archiver("{backup: {archive: {}, store: " + store + "}}")));
        jobs(backup(store), "{}").stream()
                .map(job -> job.getSpec().getTemplate())
                .forEach(template -> pods.add(new PodBuilder()
                        .withMetadata(template.getMetadata())
                        .withSpec(template.getSpec())
                        .build()));

        assertThat(pods).hasSize(4).allSatisfy(pod -> {
            assertThat(pod.getMetadata().getLabels()).containsEntry("azure.workload.identity/use", "true");
            assertThat(pod.getSpec().getServiceAccountName()).isEqualTo("backups");
        });
        assertThat(pods.getFirst().getMetadata().getAnnotations())
                .isEqualTo(Map.of("azure.workload.identity/skip-containers", "setup;node"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {azure: {account: acct, container: box, secretName: k}} | --azure-account=acct --azure-container=box --keys=/store
        {azure: {account: acct, container: box, serviceAccountName: s, endpoint: "https://e"}} | --azure-account=acct --azure-container=box --endpoint=https://e --pod-identity
        {gcs: {bucket: b, serviceAccountName: s}} | --gcs-bucket=b
        """)
    void the_fields_of_azure_and_gcs_are_passed_to_the_transfer_command(String store, String options) {
        List<String> arguments =
                restoring(store).getSpec().getInitContainers().getLast().getArgs();

        new CommandLine(TransferCommand.class)
                .parseArgs(arguments.stream().skip(1).toArray(String[]::new));

        assertThat(String.join(" ", arguments)).contains("termination-log " + options + " --path=");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {s3: {bucket: b, secretName: k}} | 4Gi  | false
        {s3: {bucket: b, secretName: k}} | 5Gi  | true
        {claimName: c}                   | 48Gi | false
        """)
    void only_a_job_that_may_upload_large_parts_has_an_empty_dir_that_would_stop_a_drain(
            String store, String limit, boolean expected) {
        Job job = jobs(backup(store), "{resources: {limits: {memory: " + limit + "}}}")
                .getFirst();

        assertThat(job.getSpec().getTemplate().getSpec().getVolumes().stream()
                        .anyMatch(volume -> volume.getEmptyDir() != null))
                .isEqualTo(expected);
    }

    @Test
    void writers_can_buffer_a_large_part_on_a_writable_volume() {
        String spec = "{backup: {store: " + ROLE + ", archive: {}}}";
        PodSpec job =
                jobs(backup(ROLE), spec).getFirst().getSpec().getTemplate().getSpec();

        assertThat(List.of(job, archiver(spec).getSpec()))
                .map(pod -> pod.getContainers().getFirst())
                .allSatisfy(container -> assertThat(container.getVolumeMounts())
                        .anyMatch(mount -> !Boolean.TRUE.equals(mount.getReadOnly())
                                && container.getArgs().contains("--scratch=" + mount.getMountPath())));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                ROLE,
                "{claimName: c}",
                "{gcs: {bucket: b, serviceAccountName: s}}",
                "{azure: {account: acct, container: box, secretName: k}}",
                "{azure: {account: acct, container: box, secretName: k, endpoint: 'http://azurite:10000/acct'}}"
            })
    void a_pasted_path_or_a_location_from_a_status_is_the_same_request_as_the_clean_path(String yaml) {
        BackupStore store = store(yaml);

        for (String pasted : List.of("/shop//cache/", " 'shop/cache'\n", store.locate("shop/cache"))) {
            assertThat(new ArchiveChoice(store, pasted, null).path()).isEqualTo("shop/cache");
            assertThat(new BackupChoice(null, store, pasted, null).path()).isEqualTo("shop/cache");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{s3: {bucket: b, secretName: k, prefix: %s}}",
                "{gcs: {bucket: b, serviceAccountName: s, prefix: %s}}",
                "{azure: {account: acct, container: box, secretName: k, prefix: %s}}"
            })
    void a_prefix_with_stray_slashes_is_the_same_store(String yaml) {
        assertThat(store(yaml.formatted("/a//b/"))).isEqualTo(store(yaml.formatted("a/b")));
        assertThat(BackupNames.path(backup(yaml.formatted("/a//b/")), 1)).startsWith("a/b/shop/cache/");
    }

    @Test
    void a_restoring_pod_becomes_outdated_when_its_s3_credentials_are_corrected() {
        List<String> stores = List.of(
                ROLE,
                ROLE.replace("backups", "other"),
                "{s3: {bucket: b, secretName: k}}",
                "{s3: {bucket: b, secretName: other}}",
                "{claimName: c}");

        for (String actual : stores) {
            assertThat(stores)
                    .filteredOn(wanted -> !RestoreContainer.isOutdated(restoring(actual), Optional.of(source(wanted))))
                    .containsExactly(actual);
        }
    }

    @Test
    void writers_get_only_public_keys_and_a_change_of_them_replaces_the_archiver() {
        String key = TestKey.generate().publicKey();
        String spec = "{backup: {store: {claimName: c}, archive: {}, encryption: {recipients: [%s]}}}";
        Pod archiver = archiver(spec.formatted(key));
        RedisReplicaSetBackup backup = backup("{claimName: c}");
        backup.setStatus(backup.getStatus().encryptedFor(List.of(key)));
        PodSpec job = jobs(backup, "{}").getFirst().getSpec().getTemplate().getSpec();

        PodSpec unrecorded = jobs(backup("{claimName: c}"), spec.formatted(key))
                .getFirst()
                .getSpec()
                .getTemplate()
                .getSpec();

        assertThat(List.of(archiver.getSpec(), job, unrecorded))
                .allSatisfy(pod ->
                        assertThat(pod.getContainers().getFirst().getArgs()).containsOnlyOnce("--recipient=" + key));
        assertThat(archiver(spec.formatted("'Public key: " + key + "', " + key)))
                .isEqualTo(archiver);
        assertThat(ArchiverPod.isOutdated(
                        archiver, archiver(spec.formatted(TestKey.generate().publicKey()))))
                .isTrue();
    }

    @Test
    void only_the_restore_container_gets_the_private_keys_and_another_secret_replaces_its_pod() {
        RestoreContainer.Source keyed = source(ROLE).with(new DecryptionSpec("age"));
        Pod pod = restoring(keyed);

        assertThat(pod.getSpec().getInitContainers().getLast().getArgs()).contains("--identity=/decryption/age");
        assertThat(pod.getSpec().getVolumes())
                .extracting(volume -> volume.getSecret().getSecretName())
                .containsExactly("age");
        assertThat(pod.getSpec().getContainers().getFirst().getVolumeMounts()).isEmpty();
        assertThat(List.of(source(ROLE), keyed, keyed.with(new DecryptionSpec("other"))))
                .filteredOn(wanted -> !RestoreContainer.isOutdated(pod, Optional.of(wanted)))
                .containsExactly(keyed);
    }
}
