package io.redisreplicaset.operator.backup;

import static io.redisreplicaset.operator.backup.BackupFixtures.CREATED;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.LastDataLossStatus;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.SetCondition;
import io.redisreplicaset.operator.desired.Labels;
import io.redisreplicaset.operator.desired.RestoreContainer;
import io.redisreplicaset.operator.resource.HealthReport;
import io.redisreplicaset.operator.topology.SetFixture;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.Observation;
import io.redisreplicaset.operator.topology.model.RestoredKeys;
import io.redisreplicaset.operator.topology.model.SourceRecord;
import io.redisreplicaset.operator.topology.model.SourceReport;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

final class SetRestoreTest {
    private static final long MIB = 1 << 20;
    private static final String FRIDAY = "friday.rdb is restored: 3 bytes\nRequest: friday.rdb";

    private final RedisReplicaSet set = BackupFixtures.set(spec("path: friday.rdb, store: {claimName: c}"), 0);
    private Optional<Pod> pod = Optional.of(finished(FRIDAY));
    private Optional<Observation<NodeStatus>> firstNode = Optional.empty();
    private Optional<NodeStatus> master = Optional.empty();

    private static String spec(String fromBackup) {
        return "{persistence: {enabled: true, size: 1Gi}, bootstrap: {fromBackup: {" + fromBackup + "}}}";
    }

    private void change(String spec) {
        set.setSpec(BackupFixtures.set(spec, 0).getSpec());
    }

    private RestorePlan plan() {
        return RestorePlan.of(set, set.getStatus(), _ -> Optional.empty());
    }

    /// The first pod of the present spec, after its download.
    private Pod finished(String record) {
        Pod plain = new PodBuilder()
                .withNewMetadata()
                .withCreationTimestamp(CREATED.toString())
                .addToLabels(Labels.ROLE, "joining")
                .endMetadata()
                .withNewSpec()
                .addNewContainer()
                .endContainer()
                .endSpec()
                .withNewStatus()
                .addNewInitContainerStatus()
                .withName("transfer")
                .withReady(true)
                .withNewState()
                .withNewTerminated()
                .withExitCode(0)
                .withMessage(record)
                .endTerminated()
                .endState()
                .endInitContainerStatus()
                .endStatus()
                .build();
        return RestoreContainer.addTo(plain, ((RestorePlan.From) plan()).source(), RestorePlan.request(set), "image");
    }

    private void start(OptionalLong evicted) {
        set.setStatus(set.getStatus().toBuilder().rootEpoch(1).build());
        RestoredKeys keys = new RestoredKeys(1_000, 120 * MIB, evicted);
        master = SetFixture.running(1)
                .view()
                .servingMaster()
                .map(status -> status.with(new NodeStatus.Memory(0, 112 * MIB, Optional.empty(), Optional.of(keys))));
    }

    private SetRestore restore() {
        return new SetRestore(set, set.getStatus(), pod, Optional.empty(), firstNode, master);
    }

    /// Stores the next status, and returns the reasons of its Events.
    private List<Reason> reconcile() {
        RedisReplicaSetStatus before = set.getStatus();
        set.setStatus(HealthReport.describe(restore().describe(0, CREATED), List.of(), CREATED));
        return RestoreReport.events(before, set.getStatus()).stream()
                .map(Action.Emit::reason)
                .toList();
    }

    private String message() {
        return set.getStatus()
                .condition(ConditionType.RESTORED)
                .map(SetCondition::message)
                .orElse("");
    }

    @Test
    void a_finished_download_is_replaced_if_the_spec_names_another_backup_even_one_that_does_not_exist_yet() {
        assertThat(reconcile()).containsExactly(Reason.RESTORE_STARTED);
        assertThat(plan().replaces(set, pod.orElseThrow())).isFalse();

        for (String other : List.of("path: monday.rdb, store: {claimName: c}", "name: monday")) {
            change(spec(other));
            assertThat(plan().replaces(set, pod.orElseThrow())).as(other).isTrue();
        }
    }

    @Test
    void a_pod_that_may_have_served_is_not_replaced_although_the_status_has_no_epoch() {
        assertThat(reconcile()).containsExactly(Reason.RESTORE_STARTED);
        Pod fenced = finished(FRIDAY);
        fenced.getMetadata().setLabels(Map.of(Labels.ROLE, "fenced"));
        Pod serving = finished(FRIDAY);
        serving.getMetadata().setLabels(Map.of(Labels.ROLE, "master"));
        Pod adopted = finished(FRIDAY);
        adopted.getMetadata().setCreationTimestamp(CREATED.minusSeconds(1).toString());

        change("{}");

        assertThat(plan().replaces(set, pod.orElseThrow())).isTrue();
        assertThat(List.of(serving, fenced, adopted)).noneMatch(each -> plan().replaces(set, each));
    }

    @Test
    void a_lost_status_does_not_replace_the_restarted_pod_of_a_set_that_no_longer_names_its_backup() {
        change("{}");

        assertThat(plan().replaces(set, pod.orElseThrow())).isFalse();
    }

    @Test
    void the_status_names_what_was_restored_and_refuses_a_later_request_until_it_is_withdrawn() {
        assertThat(reconcile()).containsExactly(Reason.RESTORE_STARTED);
        pod = Optional.empty();
        start(OptionalLong.of(0));
        change(spec("name: monday"));

        assertThat(reconcile()).containsExactly(Reason.RESTORE_COMPLETED, Reason.RESTORE_REFUSED);
        assertThat(message())
                .startsWith("Restored from the backup friday.rdb, with 1000 keys. spec.bootstrap now names monday,");
        assertThat(reconcile()).isEmpty();

        change("{}");
        assertThat(reconcile()).isEmpty();
        assertThat(message()).isEqualTo("Restored from the backup friday.rdb, with 1000 keys.");
    }

    @Test
    void a_restore_completes_once_its_evictions_are_known_and_warns_about_them() {
        start(OptionalLong.empty());
        assertThat(reconcile()).containsExactly(Reason.RESTORE_STARTED);

        start(OptionalLong.of(70));

        assertThat(reconcile()).containsExactly(Reason.RESTORE_COMPLETED, Reason.RESTORE_INCOMPLETE);
        assertThat(message()).contains("with 930 keys. 70 of 1000 keys were evicted", "120 MiB", "112 MiB");
    }

    @Test
    void the_search_indexes_of_a_foreign_rdb_are_named_in_the_status_and_an_event() {
        pod = Optional.of(finished(FRIDAY));
        start(OptionalLong.of(0));
        SetFixture running = SetFixture.running(1);
        running.node(0).source =
                SourceReport.withoutStage(new SourceRecord(true, "", "", "", "", "", List.of("search index 'items'")));
        master = running.view().servingMaster();

        assertThat(reconcile()).containsExactly(Reason.RESTORE_COMPLETED, Reason.MODULE_STATE_DROPPED);
        assertThat(message()).endsWith("lack the module: search index 'items'.");
    }

    @Test
    void warnings_of_the_download_and_a_loss_before_completion_are_reported() {
        pod = Optional.of(finished(FRIDAY + "\nWarning: It is old."));
        start(OptionalLong.of(0));
        set.setStatus(set.getStatus().toBuilder()
                .lastDataLoss(new LastDataLossStatus(2, "all pods were lost", CREATED))
                .build());

        assertThat(reconcile()).contains(Reason.RESTORE_INCOMPLETE);
        assertThat(message())
                .contains("It is old. The set lost data", "all pods were lost")
                .doesNotContain("keys");
    }

    @Test
    void data_that_does_not_fit_blocks_the_restore_and_stalls_the_set_until_it_loads() {
        firstNode = Optional.of(new Observation.Unknown<>("LOADING the data needs about 210.0 MB", CREATED));
        assertThat(reconcile()).containsExactly(Reason.RESTORE_BLOCKED);
        assertThat(message()).isEqualTo("cache-0 cannot load the restored data: the data needs about 210.0 MB");
        assertThat(set.getStatus().holds(ConditionType.STALLED)).isTrue();

        firstNode = Optional.of(new Observation.Unknown<>("LOADING 10 % of the data is loaded", CREATED));
        assertThat(reconcile()).containsExactly(Reason.RESTORE_STARTED);
        assertThat(set.getStatus().holds(ConditionType.STALLED)).isFalse();
    }

    @Test
    void a_result_of_release_0_4_that_names_no_backup_is_not_filled_in_from_the_spec() {
        pod = Optional.of(finished("The backup was already restored"));
        start(OptionalLong.of(0));

        assertThat(reconcile()).containsExactly(Reason.RESTORE_COMPLETED);
        assertThat(message()).doesNotContain("friday");
        assertThat(set.getStatus().origin()).isNull();
    }

    @Test
    void removing_the_request_warns_once_that_the_pvc_keeps_the_download() {
        assertThat(reconcile()).isNotEmpty();
        change("{persistence: {enabled: true, size: 1Gi}}");
        assertThat(restore().abandonedDownload().orElseThrow()).contains("keeps the data of friday.rdb");

        assertThat(reconcile()).isEmpty();
        assertThat(restore().abandonedDownload()).isEmpty();
        assertThat(message()).isEmpty();
    }
}
