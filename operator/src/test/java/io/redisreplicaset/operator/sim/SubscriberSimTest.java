package io.redisreplicaset.operator.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.operator.api.Durability;
import io.redisreplicaset.operator.sim.Rules.Rule;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/// Tests the invariant that no subscriber learns of a write that a failover undoes, and that its check can fail.
final class SubscriberSimTest {
    private static final Mutation SENT_AT_ONCE = new Mutation() {
        @Override
        public boolean holdsMessages() {
            return false;
        }
    };

    /// One write is committed. A second one reaches no replica, and then the master is lost.
    private static Schedule losesAnUncommittedWrite(Mutation mutation) {
        Schedule at = new Schedule(SimSettings.of(3, Durability.QUORUM), mutation).started();
        new Subscriber(at.sim()).begin();
        at.writeWithout("n-0");
        at.cut("n-0", "n-1", "n-2");
        at.clientOf("n-0").write();
        at.advance(100);
        at.loseDisk("n-0");
        at.advance(10_000);
        at.awaitConvergence();
        return at;
    }

    @Test
    void subscribers_are_notified_only_of_committed_writes() {
        assertThat(losesAnUncommittedWrite(Mutation.NONE).sim().rules().messages())
                .isEqualTo(1);
    }

    @Test
    void an_injected_bug_that_notifies_subscribers_before_the_commit_publishes_a_lost_write() {
        assertThatThrownBy(() -> losesAnUncommittedWrite(SENT_AT_ONCE))
                .isInstanceOfSatisfying(
                        Violation.class,
                        violation -> assertThat(violation.rule()).isEqualTo(Rule.NO_PUBLISHED_WRITE_IS_LOST));
    }

    @Test
    void the_simulation_catches_an_injected_bug_that_notifies_subscribers_before_the_commit() {
        assertThatThrownBy(() -> LongStream.rangeClosed(1, 100).forEach(seed -> new SimRun(seed, SENT_AT_ONCE).run()))
                .hasMessageContaining("NO_PUBLISHED_WRITE_IS_LOST");
    }
}
