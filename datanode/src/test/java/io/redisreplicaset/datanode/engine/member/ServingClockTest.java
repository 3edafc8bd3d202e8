package io.redisreplicaset.datanode.engine.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.membership.MembershipStatus;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class ServingClockTest {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    private final MemberUnderTest node = new MemberUnderTest();

    private MembershipStatus masterOfEpochTwo() {
        node.coordinator().send("REPLICASET FENCE set-1 2 me");
        node.disk.run();
        node.coordinator().send("REPLICASET PROMOTE set-1 2 me 1 " + node.nodeId());
        node.disk.run();
        return node.member.status().orElseThrow();
    }

    @Test
    void serving_time_of_an_async_master_starts_at_promotion() {
        ServingClock clock = new ServingClock(false);
        clock.markerAppended(2, SECOND);
        clock.markerCommitted(2, 3 * SECOND);

        assertThat(clock.servingMillis(masterOfEpochTwo(), 4 * SECOND)).isEqualTo(3000);
    }

    @Test
    void serving_time_of_a_quorum_master_starts_when_its_epoch_is_committed() {
        MembershipStatus master = masterOfEpochTwo();
        ServingClock clock = new ServingClock(true);
        clock.markerCommitted(1, 0);
        clock.markerAppended(2, SECOND);
        assertThat(clock.servingMillis(master, 2 * SECOND)).isEqualTo(-1);

        clock.markerCommitted(2, 3 * SECOND);

        assertThat(clock.servingMillis(master, 4 * SECOND)).isEqualTo(1000);
    }
}
