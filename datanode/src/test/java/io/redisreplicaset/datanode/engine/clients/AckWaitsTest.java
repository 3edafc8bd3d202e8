package io.redisreplicaset.datanode.engine.clients;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import io.redisreplicaset.datanode.engine.ClientUnderTest;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/// Many clients in WAIT at once.
final class AckWaitsTest {
    private final EngineUnderTest node = new EngineUnderTest();

    private ClientUnderTest waiting(String request) {
        ClientUnderTest client = node.client();
        client.sendTogether("INCR a", request);
        return client;
    }

    @Test
    void a_turn_costs_nothing_for_each_of_those_who_go_on_waiting() {
        for (int i = 0; i < 200; i++) {
            waiting("WAIT 1 " + (1000 + i));
        }
        node.surroundings.replicasCounted = 0;

        node.turn();

        assertThat(node.surroundings.replicasCounted).isLessThanOrEqualTo(2);
    }

    @Test
    void who_waits_for_more_replicas_or_for_a_later_write_holds_nobody_up() {
        ClientUnderTest forTwo = waiting("WAIT 2 0");
        ClientUnderTest early = node.client();
        early.send("INCR a");
        node.surroundings.ackedOffset = node.core.writePath().stream().offset();
        ClientUnderTest late = waiting("WAIT 1 0");
        early.send("WAIT 1 0");

        node.surroundings.replicasWithEverything = 1;
        node.turn();

        assertThat(early.received()).isEqualTo(":1");
        assertThat(forTwo.received() + late.received()).isEmpty();
    }

    @Test
    void each_wait_ends_at_its_own_time_and_once() {
        ClientUnderTest patient = waiting("WAIT 1 200");
        ClientUnderTest gone = waiting("WAIT 1 50");
        ClientUnderTest hasty = waiting("WAIT 1 100");
        gone.disconnect();

        node.pass(100);
        assertThat(hasty.received()).isEqualTo(":0");
        assertThat(patient.received()).isEmpty();

        node.surroundings.replicasWithEverything = 1;
        node.pass(100);
        assertThat(patient.received()).isEqualTo(":1");
        assertThat(hasty.received() + gone.received()).isEmpty();
    }
}
