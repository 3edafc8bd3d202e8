package io.redisreplicaset.operator.desired;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.redisreplicaset.operator.api.BackupSpec;
import io.redisreplicaset.operator.api.BackupStatus;
import io.redisreplicaset.operator.api.BackupStore;
import io.redisreplicaset.operator.api.MetadataSpec;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetBackup;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.SpecYaml;
import io.redisreplicaset.operator.transfer.TransferCommand;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/// Tests the pods that access a backup store: those of backup Jobs, and the first pod of a restored set.
final class TransferPodsTest {
    private static final String ROLE = "{s3: {bucket: b, serviceAccountName: backups}}";

    private static RedisReplicaSet set(String spec) {
        RedisReplicaSet set = SpecYaml.set("cache", spec);
        set.setMetadata(new ObjectMetaBuilder()
                .withName("cache")
                .withNamespace("shop")
                .withUid("uid")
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

    private static RestoreContainer.Source source(String store) {
        return new RestoreContainer.Source(store(store), "a.rdb", Optional.empty(), Optional.empty());
    }

    private static Pod restoring(String store) {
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
        return RestoreContainer.addTo(pod, source(store), "image");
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
                  serverSideEncryption: 'aws:kms', kmsKeyId: alias/k}}""");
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

    /// Other arguments would make an upgrade of the operator replace a pod that is restoring.
    @Test
    void a_restore_pod_with_s3_access_keys_has_the_arguments_and_service_account_of_earlier_releases() {
        Pod pod = restoring("{s3: {bucket: b, region: r, endpoint: 'https://s3', secretName: k}}");

        assertThat(pod.getSpec().getServiceAccountName()).isEqualTo("cache");
        assertThat(String.join(" ", pod.getSpec().getInitContainers().getLast().getArgs()))
                .isEqualTo("transfer restore --report=/dev/termination-log --bucket=b --keys=/store"
                        + " --endpoint=https://s3 --region=r --path=a.rdb --into=/data");
    }

    @Test
    void only_the_restore_container_gets_the_aws_identity() {
        Pod pod = restoring(ROLE);

        assertThat(pod.getSpec().getServiceAccountName()).isEqualTo("backups");
        assertThat(pod.getMetadata().getAnnotations()).containsEntry("eks.amazonaws.com/skip-containers", "setup,node");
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
}
