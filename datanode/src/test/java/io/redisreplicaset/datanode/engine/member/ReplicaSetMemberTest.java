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
    void a_save_that_failed_has_the_disk_tried_although_nobody_asks() {
        node.troubleOfSaves = "No space left on device";
        node.turn();

        assertThat(node.disk.waiting()).isEqualTo(1);
        assertThat(node.coordinator().send("REPLICASET STATUS"))
                .contains("\"canPromise\", :0, \"diskError\", \"No space left on device\"");
        node.disk.run();
        assertThat(node.coordinator().send("REPLICASET STATUS")).contains("\"canPromise\", :1");
    }

    @Test
    void a_question_for_the_status_writes_nothing() {
        long before = idleNanos();
        node.troubleOfSaves = "No space left on device";

        assertThat(node.coordinator().send("REPLICASET STATUS")).contains("No space left on device");

        assertThat(idleNanos()).isEqualTo(before).isPositive();
    }

    @Test
    void a_promise_is_told_when_the_disk_has_it() {
        ClientUnderTest coordinator = node.coordinator();

        assertThat(coordinator.send("REPLICASET FENCE set-1 2 me")).isEmpty();
        node.disk.run();
        node.turn();

        assertThat(coordinator.received()).contains("\"promisedEpoch\", :2, \"promisedTo\", \"me\"");
    }

    @Test
    void a_promise_that_the_disk_refuses_is_none() {
        ClientUnderTest coordinator = node.coordinator();
        node.refusal = "Read-only file system";

        coordinator.send("REPLICASET FENCE set-1 2 me");
        node.disk.run();
        node.turn();

        assertThat(coordinator.received())
                .isEqualTo("-DISKERROR Nothing was promised, node.meta could not be written: Read-only file system");
    }

    @Test
    void a_promise_is_not_told_where_somebody_else_was_promised_more_meanwhile() {
        ClientUnderTest first = node.coordinator();
        ClientUnderTest second = node.coordinator();

        first.send("REPLICASET FENCE set-1 2 first");
        second.send("REPLICASET FENCE set-1 3 second");
        node.disk.run();
        node.turn();

        assertThat(first.received()).isEqualTo("-STALEEPOCH promised 3 to second");
        assertThat(second.received()).contains("\"promisedEpoch\", :3, \"promisedTo\", \"second\"");
    }

    @Test
    void in_the_middle_of_changes_a_node_is_fenced_but_takes_no_other_role() {
        node.engine.client().send("CONFIG SET busy-reply-threshold 100");
        ClientUnderTest coordinator = node.coordinator();
        List<String> answers = new ArrayList<>();
        node.engine.clock.nanosALook(1_000_000);
        node.engine.engine.onScriptYield(() -> {
            if (answers.isEmpty()) {
                answers.add(coordinator.send("REPLICASET FOLLOW set-1 2 10.0.0.1 6379"));
                answers.add(coordinator.send("REPLICASET PROMOTE set-1 2 me 1 " + node.nodeId()));
                answers.add(coordinator.send("REPLICASET FENCE set-1 2 me"));
            }
        });

        node.engine.client().send("EVAL", "redis.call('SET','a',1) for i=1,1000000 do end", "0");
        node.turn();

        assertThat(answers.subList(0, 2)).allMatch(answer -> answer.startsWith("-BUSY "));
        assertThat(answers.get(2)).isEmpty();
        assertThat(node.replication.done).isEmpty();
    }

    @Test
    void a_master_that_is_fenced_in_the_middle_of_changes_tells_that_it_holds_them() {
        node.engine.client().send("CONFIG SET busy-reply-threshold 100");
        ClientUnderTest coordinator = node.coordinator();
        coordinator.send("REPLICASET FENCE set-1 1 me");
        node.disk.run();
        node.turn();
        coordinator.send("REPLICASET PROMOTE set-1 1 me 1 " + node.nodeId());
        node.engine.clock.nanosALook(1_000_000);
        node.engine.engine.onScriptYield(() -> {
            if (!node.engine.surroundings.isReplica) {
                coordinator.send("REPLICASET FENCE set-1 2 me");
                node.engine.surroundings.isReplica = true;
            }
        });

        node.engine.client().send("EVAL", "redis.call('SET','a',1) for i=1,1000000 do end", "0");
        node.turn();
        node.turn();

        assertThat(node.engine.history()).endsWith("SET a 1");
        assertThat(node.member.status().orElseThrow().offset())
                .isEqualTo(node.engine.core.writePath().stream().offset());
    }
}
