package io.redisreplicaset.datanode.transport.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class HandshakeQueueTest {
    private final List<String> events = new ArrayList<>();
    private final HandshakeQueue queue = new HandshakeQueue(3, 1, 1);

    private HandshakeQueue.PendingHandshake silent(String name) {
        HandshakeQueue.PendingHandshake newcomer = new HandshakeQueue.PendingHandshake() {
            @Override
            public void startHandshake() {
                events.add(name + " shakes");
            }

            @Override
            public void abort(String why) {
                events.add(name + " goes");
            }
        };
        queue.register(newcomer);
        return newcomer;
    }

    private HandshakeQueue.PendingHandshake greeting(String name) {
        HandshakeQueue.PendingHandshake newcomer = silent(name);
        queue.wantsHandshake(newcomer);
        return newcomer;
    }

    @Test
    void a_free_handshake_slot_goes_to_the_oldest_waiting_connection() {
        HandshakeQueue.PendingHandshake first = greeting("a");
        queue.unregister(greeting("b"));
        HandshakeQueue.PendingHandshake third = greeting("c");
        greeting("d");

        queue.unregister(first);
        queue.unregister(first);

        assertThat(events).containsExactly("a shakes", "c shakes");
        queue.unregister(third);
        assertThat(events).endsWith("d shakes");
    }

    @Test
    void a_full_queue_evicts_silent_connections_before_those_that_sent_a_tls_client_hello() {
        greeting("a");
        greeting("b");
        List.of("c", "d", "e", "f").forEach(this::silent);

        assertThat(events).containsExactly("a shakes", "c goes", "d goes");
    }

    @Test
    void the_newest_connection_takes_over_the_slot_of_a_stalled_handshake() {
        HandshakeQueue.PendingHandshake first = greeting("a");
        greeting("b");
        greeting("c");
        HandshakeQueue.PendingHandshake newest = greeting("d");

        queue.hasStalled(first);
        assertThat(events).containsExactly("a shakes", "d shakes");

        queue.hasStalled(newest);
        assertThat(events).containsExactly("a shakes", "d shakes", "a goes", "c shakes");
    }

    @Test
    void a_stalled_tls_handshake_is_closed_only_when_another_connection_needs_its_place() {
        queue.hasStalled(greeting("a"));
        queue.hasStalled(greeting("b"));
        assertThat(events).containsExactly("a shakes", "b shakes");

        greeting("c");
        assertThat(events).endsWith("a goes", "c shakes");
    }
}
