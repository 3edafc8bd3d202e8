package io.redisreplicaset.operator.resource;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.ConditionStatus;
import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.Problem;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.SetCondition;
import io.redisreplicaset.operator.failover.CoordinatorState;
import io.redisreplicaset.operator.failover.FailoverStep;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.MasterEndpoint;
import io.redisreplicaset.operator.topology.model.ObservedSet;
import io.redisreplicaset.operator.topology.model.SetRecord;
import io.redisreplicaset.operator.topology.model.VoterGroup;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ConditionReportTest {
    @Test
    void a_master_that_the_service_does_not_route_to_is_not_available() {
        ClusterView view = ViewFixture.atRest().view();
        for (String endpoint : List.of("", "cache-1", "cache-0")) {
            ObservedSet observed =
                    new ObservedSet(view.observed().nodes(), Optional.of(new MasterEndpoint(endpoint, view.now())));
            ViewFixture scene = new ViewFixture(new ClusterView(view.record(), observed, view.intent(), view.now()));

            for (ConditionType type : List.of(ConditionType.READY, ConditionType.MASTER_AVAILABLE)) {
                assertThat(line(scene, type))
                        .contains(endpoint.equals("cache-0") ? " True " : " False ServiceNotRouted: ");
            }
        }
    }

    @Test
    void a_healthy_set_has_only_healthy_conditions() {
        assertThat(lines(ViewFixture.atRest())).containsExactly("""
                Accepted True Valid: The spec is valid
                Ready True AllNodesReady: 3 of 3 nodes are ready
                MasterAvailable True MasterServes: cache-0 is master of epoch 1
                ReplicationHealthy True AllReplicasSynced: 2 replicas are in sync with the master
                QuorumMet True VotersAnswer: 3 of 3 voters answer, 2 are needed
                Progressing False AtRest: 3 of 3 nodes serve
                DataLossRisk False NoRisk: No data loss is awaiting approval
                Paused False NotPaused: Reconciliation is active
                """.split("\n"));
    }

    @Test
    void all_conditions_have_the_observed_generation() {
        ViewFixture scene = ViewFixture.atRest();

        assertThat(ConditionReport.of(scene.view(), scene.step(), 12))
                .allMatch(condition -> condition.observedGeneration() == 12);
    }

    @Test
    void the_ready_condition_reports_how_many_nodes_are_ready() {
        assertThat(line(
                        ViewFixture.of(
                                ObservedNodeBuilder.master(0),
                                ObservedNodeBuilder.replica(1).notReady(),
                                ObservedNodeBuilder.replica(2).absent()),
                        ConditionType.READY))
                .isEqualTo("Ready False NodesNotReady: 1 of 3 nodes are ready");
    }

    @Test
    void a_set_with_ready_pods_and_an_unresponsive_master_is_not_ready() {
        assertThat(line(
                        ViewFixture.of(
                                ObservedNodeBuilder.master(0).silent(),
                                ObservedNodeBuilder.replica(1),
                                ObservedNodeBuilder.replica(2)),
                        ConditionType.READY))
                .isEqualTo("Ready False NoMaster: 3 of 3 nodes are ready, and none of them serves as master");
    }

    @Test
    void a_new_set_reports_that_it_has_no_master_yet() {
        assertThat(line(
                        ViewFixture.of(
                                        ObservedNodeBuilder.joining(0),
                                        ObservedNodeBuilder.joining(1),
                                        ObservedNodeBuilder.joining(2))
                                .with(SetRecord.initial("1")),
                        ConditionType.MASTER_AVAILABLE))
                .startsWith("MasterAvailable False NoMaster: The set has no master yet: ");
    }

    @Test
    void an_unresponsive_master_is_not_available() {
        assertThat(line(
                        ViewFixture.of(
                                ObservedNodeBuilder.master(0).silent(),
                                ObservedNodeBuilder.replica(1),
                                ObservedNodeBuilder.replica(2)),
                        ConditionType.MASTER_AVAILABLE))
                .isEqualTo("MasterAvailable False NoMaster: cache-0 does not serve as master: the master is "
                        + "suspected to be down");
    }

    @Test
    void a_failing_disk_is_reported_with_its_consequence() {
        ViewFixture scene = ViewFixture.of(
                ObservedNodeBuilder.master(0).withDiskError("No space left on device"),
                ObservedNodeBuilder.replica(1).withDiskError("Read-only file system"),
                ObservedNodeBuilder.replica(2));

        assertThat(line(scene, ConditionType.MASTER_AVAILABLE))
                .isEqualTo("MasterAvailable False DiskFailing: cache-0 is master of epoch 1 and may refuse writes,"
                        + " because its disk is failing: No space left on device");
        assertThat(line(scene, ConditionType.REPLICATION_HEALTHY))
                .isEqualTo("ReplicationHealthy False ReplicasBehind: cache-1 has a failing disk:"
                        + " Read-only file system");
    }

    @Test
    void a_master_with_a_read_only_disk_is_reported_as_unavailable() {
        ViewFixture scene = ViewFixture.of(
                ObservedNodeBuilder.master(0).onReadOnlyDisk(),
                ObservedNodeBuilder.replica(1),
                ObservedNodeBuilder.replica(2));

        assertThat(line(scene, ConditionType.MASTER_AVAILABLE))
                .startsWith("MasterAvailable False DiskFailing: cache-0 is master of epoch 1 and may refuse writes,"
                        + " because its disk is failing: Read-only file system. ");
    }

    @Test
    void a_master_that_reaches_no_majority_is_reported_as_rejecting_writes() {
        assertThat(line(
                        ViewFixture.of(
                                ObservedNodeBuilder.master(0).withWritesClosed(),
                                ObservedNodeBuilder.replica(1),
                                ObservedNodeBuilder.replica(2)),
                        ConditionType.MASTER_AVAILABLE))
                .isEqualTo("MasterAvailable False WritesClosed: cache-0 is master of epoch 1 but rejects "
                        + "writes: it cannot reach a majority of the set");
    }

    @Test
    void a_master_that_pauses_writes_for_a_switchover_is_available() {
        assertThat(line(
                        ViewFixture.of(
                                ObservedNodeBuilder.master(0).paused(),
                                ObservedNodeBuilder.replica(1),
                                ObservedNodeBuilder.replica(2)),
                        ConditionType.MASTER_AVAILABLE))
                .isEqualTo("MasterAvailable True MasterServes: cache-0 is master of epoch 1");
    }

    @Test
    void the_error_of_a_replica_that_failed_to_apply_a_write_is_reported_even_after_it_resyncs() {
        ViewFixture scene = ViewFixture.of(
                ObservedNodeBuilder.master(0),
                ObservedNodeBuilder.replica(1),
                ObservedNodeBuilder.replica(2).failing("could not apply 'hset' of its master: unknown command 'HSET'"));

        assertThat(line(scene, ConditionType.REPLICATION_HEALTHY))
                .isEqualTo("ReplicationHealthy False ReplicasBehind: cache-2 could not apply 'hset' of its master:"
                        + " unknown command 'HSET'");
    }

    @Test
    void each_unsynced_replica_is_reported_with_its_reason() {
        ViewFixture scene = ViewFixture.of(
                        ObservedNodeBuilder.master(0),
                        ObservedNodeBuilder.replica(1).absent(),
                        ObservedNodeBuilder.replica(2).silent(),
                        ObservedNodeBuilder.replica(3).inFullSync(),
                        ObservedNodeBuilder.replica(4).ofEpoch(0),
                        ObservedNodeBuilder.replica(5).following(3).withoutLink(900),
                        ObservedNodeBuilder.joining(6))
                .wanting(7);

        assertThat(line(scene, ConditionType.REPLICATION_HEALTHY))
                .isEqualTo("ReplicationHealthy False ReplicasBehind: cache-1 does not exist; cache-2 does not answer;"
                        + " cache-3 is doing a full sync from cache-0; cache-4 is catching up with the master;"
                        + " cache-5 has no link to cache-3; cache-6 is joining and has no upstream yet");
    }

    @Test
    void a_missing_majority_is_reported_with_the_voter_counts() {
        assertThat(line(
                        ViewFixture.of(
                                ObservedNodeBuilder.master(0),
                                ObservedNodeBuilder.replica(1).silent(),
                                ObservedNodeBuilder.replica(2).onDisk("another")),
                        ConditionType.QUORUM_MET))
                .isEqualTo("QuorumMet False VotersMissing: 1 of 3 voters answer, 2 are needed");
    }

    @Test
    void old_and_new_voters_are_both_counted_during_a_voter_change() {
        SetRecord record = ViewFixture.atRest().view().record();
        VoterGroup two = new VoterGroup(
                List.of(
                        ObservedNodeBuilder.master(0).voter(),
                        ObservedNodeBuilder.replica(1).voter()),
                2);

        assertThat(line(
                        ViewFixture.of(
                                        ObservedNodeBuilder.master(0),
                                        ObservedNodeBuilder.replica(1).silent(),
                                        ObservedNodeBuilder.replica(2))
                                .with(record.withVoters(record.config(), Optional.of(two))),
                        ConditionType.QUORUM_MET))
                .isEqualTo("QuorumMet False VotersMissing: 2 of 3 voters answer, 2 are needed; 1 of 2 voters answer, 2"
                        + " are needed");
    }

    @Test
    void a_set_without_voters_has_no_quorum() {
        assertThat(line(ViewFixture.atRest().with(SetRecord.initial("1")), ConditionType.QUORUM_MET))
                .isEqualTo("QuorumMet False NoVoters: The set has no voters yet");
    }

    @Test
    void a_set_that_is_being_changed_is_progressing() {
        ViewFixture scene = ViewFixture.of(
                ObservedNodeBuilder.master(0),
                ObservedNodeBuilder.replica(1),
                ObservedNodeBuilder.replica(2),
                ObservedNodeBuilder.replica(3));

        assertThat(line(scene, ConditionType.PROGRESSING))
                .isEqualTo("Progressing True Scaling: nodes are being removed");
    }

    @Test
    void a_set_awaiting_approval_reports_data_loss_risk_and_is_not_progressing() {
        ViewFixture scene = ViewFixture.atRest();
        FailoverStep step = new FailoverStep(
                List.of(
                        Action.emit(Reason.FAILOVER_BLOCKED, "two beginnings"),
                        Action.emit(Reason.DATA_LOSS_RISK, "two beginnings. To go on …")),
                CoordinatorState.fresh("somebody", ViewFixture.NOW),
                Phase.BLOCKED,
                "two beginnings");

        List<String> lines = lines(scene, step);

        assertThat(lines)
                .contains(
                        "Progressing False AtRest: two beginnings",
                        "DataLossRisk True DataLossRisk: two beginnings. To go on …");
    }

    @Test
    void a_rejected_spec_is_reported_with_all_its_problems() {
        SetCondition refused = ConditionReport.refused(
                List.of(
                        new Problem("spec.replicas", "1 to 9", "0"),
                        new Problem("spec.config[port]", "a key that the operator does not own", "'port'")),
                ViewFixture.NOW,
                3);

        assertThat(line(refused))
                .isEqualTo(
                        "Accepted False SpecRejected: spec.replicas: expected 1 to 9, got 0; spec.config[port]: expected"
                                + " a key that the operator does not own, got 'port'");
    }

    @Test
    void a_paused_set_has_the_paused_condition() {
        assertThat(line(ConditionReport.paused(true, ViewFixture.NOW, 3)))
                .isEqualTo("Paused True Paused: spec.paused is true: no failover, no repair, no change of any kind");
    }

    private static String line(ViewFixture scene, ConditionType type) {
        return ConditionReport.of(scene.view(), scene.step(), 1).stream()
                .filter(condition -> condition.type() == type)
                .map(ConditionReportTest::line)
                .findFirst()
                .orElseThrow();
    }

    private static List<String> lines(ViewFixture scene) {
        return lines(scene, scene.step());
    }

    private static List<String> lines(ViewFixture scene, FailoverStep step) {
        return ConditionReport.of(scene.view(), step, 1).stream()
                .map(ConditionReportTest::line)
                .toList();
    }

    private static String line(SetCondition condition) {
        String status = condition.status() == ConditionStatus.TRUE ? "True" : "False";
        return condition.type().word() + " " + status + " " + condition.reason() + ": " + condition.message();
    }
}
