package io.redisreplicaset.datanode.engine.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.ClientUnderTest;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ReplicaSetMemberTest {
    private final MemberUnderTest node = new MemberUnderTest();

    private long idleNanos() {
        return node.member.nanosUntilNextRun(node.engine.clock.nanos());
    }

    @Test
    void a_failed_save_triggers_a_disk_probe() {
        node.lastSaveError = "No space left on device";
        node.runIteration();

        assertThat(node.disk.waiting()).isEqualTo(1);
        assertThat(node.coordinator().send("REPLICASET STATUS"))
                .contains("\"canPromise\", :0, \"diskError\", \"No space left on device\"");
        node.disk.run();
        assertThat(node.coordinator().send("REPLICASET STATUS")).contains("\"canPromise\", :1");
    }

    @Test
    void fence_renews_the_permit_of_a_voter() {
        ClientUnderTest coordinator = node.coordinator();
        coordinator.send("REPLICASET FENCE set-1 1 me");
        node.disk.run();
        node.runIteration();
        coordinator.send("REPLICASET PROMOTE set-1 1 me 1 " + node.nodeId());

        coordinator.send("REPLICASET FENCE set-1 2 me 102 async " + node.nodeId());

        assertThat(node.coordinator().send("REPLICASET STATUS")).contains("\"permitLimit\", :102");
        assertThat(node.coordinator().send("REPLICASET FENCE set-1 3 me 103 async"))
                .startsWith("-ERR wrong number of arguments");
    }

    @Test
    void replicaset_status_triggers_no_disk_write() {
        long before = idleNanos();
        node.lastSaveError = "No space left on device";

        assertThat(node.coordinator().send("REPLICASET STATUS")).contains("No space left on device");

        assertThat(idleNanos()).isEqualTo(before).isPositive();
    }

    @Test
    void fence_replies_only_after_the_promised_epoch_is_on_disk() {
        ClientUnderTest coordinator = node.coordinator();

        assertThat(coordinator.send("REPLICASET FENCE set-1 2 me")).isEmpty();
        node.disk.run();
        node.runIteration();

        assertThat(coordinator.received()).contains("\"promisedEpoch\", :2, \"promisedTo\", \"me\"");
    }

    @Test
    void fence_fails_with_diskerror_if_the_epoch_cannot_be_persisted() {
        ClientUnderTest coordinator = node.coordinator();
        node.refusal = "Read-only file system";

        coordinator.send("REPLICASET FENCE set-1 2 me");
        node.disk.run();
        node.runIteration();

        assertThat(coordinator.received())
                .isEqualTo("-DISKERROR Nothing was promised, node.meta could not be written: Read-only file system");
    }

    @Test
    void a_pending_fence_fails_with_staleepoch_after_a_later_epoch_arrives() {
        ClientUnderTest first = node.coordinator();
        ClientUnderTest second = node.coordinator();

        first.send("REPLICASET FENCE set-1 2 first");
        second.send("REPLICASET FENCE set-1 3 second");
        node.disk.run();
        node.runIteration();

        assertThat(first.received()).isEqualTo("-STALEEPOCH promised 3 to second");
        assertThat(second.received()).contains("\"promisedEpoch\", :3, \"promisedTo\", \"second\"");
    }

    @Test
    void during_a_writing_script_fence_is_accepted_but_role_changes_get_busy() {
        node.engine.client().send("CONFIG SET busy-reply-threshold 100");
        ClientUnderTest coordinator = node.coordinator();
        List<String> answers = new ArrayList<>();
        node.engine.clock.nanosPerRead(1_000_000);
        node.engine.scheduler.onScriptYield(() -> {
            if (answers.isEmpty()) {
                answers.add(coordinator.send("REPLICASET FOLLOW set-1 2 10.0.0.1 6379"));
                answers.add(coordinator.send("REPLICASET PROMOTE set-1 2 me 1 " + node.nodeId()));
                answers.add(coordinator.send("REPLICASET FENCE set-1 2 me"));
            }
        });

        node.engine.client().send("EVAL", "redis.call('SET','a',1) for i=1,1000000 do end", "0");
        node.runIteration();

        assertThat(answers.subList(0, 2)).allMatch(answer -> answer.startsWith("-BUSY "));
        assertThat(answers.get(2)).isEmpty();
        assertThat(node.replication.done).isEmpty();
    }

    @Test
    void a_master_fenced_during_a_script_reports_an_offset_that_includes_its_writes() {
        node.engine.client().send("CONFIG SET busy-reply-threshold 100");
        ClientUnderTest coordinator = node.coordinator();
        coordinator.send("REPLICASET FENCE set-1 1 me");
        node.disk.run();
        node.runIteration();
        coordinator.send("REPLICASET PROMOTE set-1 1 me 1 " + node.nodeId());
        node.engine.clock.nanosPerRead(1_000_000);
        node.engine.scheduler.onScriptYield(() -> {
            if (!node.engine.dependencies.isReplica) {
                coordinator.send("REPLICASET FENCE set-1 2 me");
                node.engine.dependencies.isReplica = true;
            }
        });

        node.engine.client().send("EVAL", "redis.call('SET','a',1) for i=1,1000000 do end", "0");
        node.runIteration();
        node.runIteration();

        assertThat(node.engine.takePropagated()).endsWith("SET a 1");
        assertThat(node.member.status().orElseThrow().offset())
                .isEqualTo(node.engine.core.writePath().stream().offset());
    }
}
