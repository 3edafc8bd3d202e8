package io.redisreplicaset.datanode.replication.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.replication.master.FailoverRequest.Address;
import io.redisreplicaset.datanode.replication.master.FailoverRequest.Candidate;
import io.redisreplicaset.datanode.replication.master.FailoverRequest.Step;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class FailoverRequestTest {
    private static final Address BEHIND = new Address("behind", 1);
    private static final Address LEVEL = new Address("level", 1);
    private static final Address SYNCING = new Address("syncing", 1);
    private static final List<Candidate> REPLICAS = List.of(
            new Candidate(new Address("tool", 0), true, true),
            new Candidate(SYNCING, false, true),
            new Candidate(BEHIND, true, false),
            new Candidate(LEVEL, true, true));

    private static FailoverRequest to(Address target, boolean isForced) {
        return new FailoverRequest(Optional.of(target), 100, isForced);
    }

    @Test
    void picks_the_first_caught_up_replica() {
        FailoverRequest order = new FailoverRequest(Optional.empty(), FailoverRequest.NO_TIMEOUT, false);

        assertThat(order.next(REPLICAS, 0)).isEqualTo(new Step.HandOver(LEVEL));
    }

    @Test
    void waits_for_the_named_replica_until_the_timeout() {
        assertThat(to(BEHIND, false).next(REPLICAS, 99)).isEqualTo(new Step.Wait());
        assertThat(to(BEHIND, false).next(REPLICAS, 100)).isEqualTo(new Step.GiveUp());
    }

    @Test
    void failover_force_picks_its_target_at_the_timeout_even_if_the_target_has_disconnected() {
        assertThat(to(BEHIND, true).next(REPLICAS, 99)).isEqualTo(new Step.Wait());
        assertThat(to(BEHIND, true).next(List.of(), 100)).isEqualTo(new Step.Force(BEHIND));
    }

    @Test
    void rejects_a_target_that_is_not_an_online_replica() {
        assertThat(to(new Address("BEHIND", 1), false).refusal(REPLICAS)).isEmpty();
        assertThat(to(new Address("behind", 2), false).refusal(REPLICAS))
                .contains("ERR FAILOVER target HOST and PORT is not a replica.");
        assertThat(to(SYNCING, false).refusal(REPLICAS)).contains("ERR FAILOVER target replica is not online.");
    }
}
