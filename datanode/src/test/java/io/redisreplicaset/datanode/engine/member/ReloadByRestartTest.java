package io.redisreplicaset.datanode.engine.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.replica.LinkReport;
import io.redisreplicaset.datanode.membership.HeartbeatAnswer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class ReloadByRestartTest {
    private final MemberUnderTest node = new MemberUnderTest();

    @BeforeEach
    void a_member_has_dropped_saved_data_for_a_full_sync() {
        node.coordinator().send("REPLICASET PEERS set-1 cache-1 10.0.0.2 6379");
        var master = new HeartbeatAnswer("a".repeat(40), "cache-1", 1, "master", 1, 0);
        node.member.peers().answered("cache-1", node.engine.clock.nanos(), master);
        node.replication.link = new LinkReport("sync", 0, "");
        node.engine.core.dataset().state().memberDataLeftOnDisk();
    }

    @Test
    void it_restarts_instead_of_voting() {
        assertThat(node.coordinator().send("REPLICASET FENCE set-2 2 me")).startsWith("-");
        assertThat(node.member.mustRestart())
                .as("after the request of another set")
                .isFalse();

        assertThat(node.coordinator().send("REPLICASET FENCE set-1 2 me")).startsWith("-LOADING");

        assertThat(node.member.mustRestart()).isTrue();
        assertThat(node.member.status().orElseThrow().promisedEpoch()).isLessThan(2);
    }

    @Test
    void it_restarts_once_the_link_is_down_and_the_master_is_silent() {
        node.replication.link = new LinkReport("down", 0, "");
        assertThat(node.member.mustRestart()).isFalse();

        node.engine.clock.advanceMillis(4000);
        assertThat(node.member.mustRestart()).isTrue();

        node.replication.link = new LinkReport("sync", 0, "");
        assertThat(node.member.mustRestart()).isFalse();
    }

    @Test
    void a_member_that_never_heard_a_master_restarts_once_its_link_has_stayed_down() {
        MemberUnderTest alone = new MemberUnderTest();
        alone.engine.clock.advanceMillis(4000);
        alone.replication.link = new LinkReport("down", 0, "");
        alone.engine.core.dataset().state().memberDataLeftOnDisk();
        assertThat(alone.member.mustRestart()).isFalse();

        alone.engine.clock.advanceMillis(4000);

        assertThat(alone.member.mustRestart()).isTrue();
    }

    @Test
    void it_does_not_restart_after_the_full_sync() {
        node.coordinator().send("REPLICASET FENCE set-1 2 me");

        node.engine.core.dataset().state().fullSyncCompleted();

        assertThat(node.member.mustRestart()).isFalse();
    }
}
