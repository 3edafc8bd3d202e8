package io.redisreplicaset.datanode.engine.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import org.junit.jupiter.api.Test;

/// Many clients in WAIT at once.
final class AckWaitsTest {
    private final EngineUnderTest node = new EngineUnderTest();

    private ClientUnderTest waiting(String request) {
        ClientUnderTest client = node.client();
        client.sendPipeline("INCR a", request);
        return client;
    }

    @Test
    void replica_acks_are_not_recounted_for_each_client_blocked_in_wait() {
        for (int i = 0; i < 200; i++) {
            waiting("WAIT 1 " + (1000 + i));
        }
        node.dependencies.replicasCounted = 0;

        node.runIteration();

        assertThat(node.dependencies.replicasCounted).isLessThanOrEqualTo(2);
    }

    @Test
    void an_unsatisfied_wait_does_not_delay_the_wait_of_another_client() {
        ClientUnderTest forTwo = waiting("WAIT 2 0");
        ClientUnderTest early = node.client();
        early.send("INCR a");
        node.dependencies.ackedOffset = node.core.writePath().stream().offset();
        ClientUnderTest late = waiting("WAIT 1 0");
        early.send("WAIT 1 0");

        node.dependencies.replicasWithEverything = 1;
        node.runIteration();

        assertThat(early.received()).isEqualTo(":1");
        assertThat(forTwo.received() + late.received()).isEmpty();
    }

    @Test
    void each_wait_command_has_its_own_timeout_and_gets_one_reply() {
        ClientUnderTest patient = waiting("WAIT 1 200");
        ClientUnderTest gone = waiting("WAIT 1 50");
        ClientUnderTest hasty = waiting("WAIT 1 100");
        gone.disconnect();

        node.advanceTime(100);
        assertThat(hasty.received()).isEqualTo(":0");
        assertThat(patient.received()).isEmpty();

        node.dependencies.replicasWithEverything = 1;
        node.advanceTime(100);
        assertThat(patient.received()).isEqualTo(":1");
        assertThat(hasty.received() + gone.received()).isEmpty();
    }
}
