package io.redisreplicaset.operator.torture;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.torture.Masterships.MasterSample;
import io.redisreplicaset.operator.torture.Operation.Outcome;
import io.redisreplicaset.operator.torture.Operation.Verb;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/// `cache-0` was master in epoch 1, and is master again in epoch 3.
final class MastershipsTest {
    private final Masterships masterships = new Masterships();

    MastershipsTest() {
        masterships.add(0, new MasterSample("cache-0", 1, 1));
        masterships.add(100, new MasterSample("cache-0", 3, 3));
        masterships.add(200, new MasterSample("cache-0", 3, 3));
    }

    private OptionalLong epochOfReadOn(ConnectionInfo contact) {
        return masterships.during(new Operation(Verb.READ_COUNT, "counter", 0, 1, Outcome.OK, 110, 120, contact));
    }

    @Test
    void a_read_on_a_possibly_proxied_connection_has_an_unknown_epoch_after_a_master_change() {
        ConnectionInfo outdated = new ConnectionInfo(1, "cache-0", 1, true, true);

        assertThat(outdated.isOutdatedIn(masterships.latestEpoch())).isTrue();
        assertThat(epochOfReadOn(outdated)).isEmpty();
        assertThat(epochOfReadOn(new ConnectionInfo(1, "cache-0", 3, true, true)))
                .hasValue(3);
    }

    @Test
    void a_read_on_a_direct_connection_is_attributed_to_the_current_epoch_of_its_node() {
        assertThat(epochOfReadOn(new ConnectionInfo(1, "cache-0", 1, false, true)))
                .hasValue(3);
    }
}
