package io.redisreplicaset.datanode.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class HandshakeQueueTest {
    private final List<String> events = new ArrayList<>();
    private final HandshakeQueue queue = new HandshakeQueue(3, 1);

    private HandshakeQueue.Newcomer silent(String name) {
        HandshakeQueue.Newcomer newcomer = new HandshakeQueue.Newcomer() {
            @Override
            public void shakeHands() {
                events.add(name + " shakes");
            }

            @Override
            public void giveUp(String why) {
                events.add(name + " goes");
            }
        };
        queue.came(newcomer);
        return newcomer;
    }

    private HandshakeQueue.Newcomer greeting(String name) {
        HandshakeQueue.Newcomer newcomer = silent(name);
        queue.wantsHandshake(newcomer);
        return newcomer;
    }

    @Test
    void a_place_that_is_free_goes_to_the_first_who_still_waits() {
        HandshakeQueue.Newcomer first = greeting("a");
        queue.left(greeting("b"));
        greeting("c");
        greeting("d");

        queue.left(first);
        queue.left(first);

        assertThat(events).containsExactly("a shakes", "c shakes");
        assertThat(queue.somebodyWaits()).isTrue();
    }

    @Test
    void silent_connections_push_out_each_other_and_not_one_that_waits() {
        greeting("a");
        greeting("b");
        List.of("c", "d", "e", "f").forEach(this::silent);

        assertThat(events).containsExactly("a shakes", "c goes", "d goes");
    }
}
