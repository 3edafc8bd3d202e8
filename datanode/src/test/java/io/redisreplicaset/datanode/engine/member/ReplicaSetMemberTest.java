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
    void a_question_for_the_status_writes_nothing() {
        long before = idleNanos();
        node.lastSaveError = "No space left on device";

        assertThat(node.coordinator().send("REPLICASET STATUS")).contains("No space left on device");

        assertThat(idleNanos()).isEqualTo(before).isPositive();
    }

    @Test
    void a_promise_is_confirmed_once_it_is_on_disk() {
        ClientUnderTest coordinator = node.coordinator();

        assertThat(coordinator.send("REPLICASET FENCE set-1 2 me")).isEmpty();
        node.disk.run();
        node.runIteration();

        assertThat(coordinator.received()).contains("\"promisedEpoch\", :2, \"promisedTo\", \"me\"");
    }

    @Test
    void a_promise_that_the_disk_refuses_is_none() {
        ClientUnderTest coordinator = node.coordinator();
        node.refusal = "Read-only file system";

        coordinator.send("REPLICASET FENCE set-1 2 me");
        node.disk.run();
        node.runIteration();

        assertThat(coordinator.received())
                .isEqualTo("-DISKERROR Nothing was promised, node.meta could not be written: Read-only file system");
    }

    @Test
    void a_promise_superseded_by_a_later_epoch_is_not_confirmed() {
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
    void in_the_middle_of_changes_a_node_is_fenced_but_takes_no_other_role() {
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
