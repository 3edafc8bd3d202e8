package io.redisreplicaset.datanode.transport;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ReadCoalescingTest {
    private static final int MANY_CLIENTS = 50;

    private final ReadCoalescing coalescing = new ReadCoalescing();
    private final long[] lastReads = new long[MANY_CLIENTS];
    private long commands;

    private void read(int client, int pipeline) {
        lastReads[client] = coalescing.recordRead(lastReads[client]);
        commands += pipeline;
    }

    /// Serves each client once, in an iteration of its own, and returns the number of pauses.
    private int pausesInRound(int clients, int pipeline) {
        int pauses = 0;
        for (int client = 0; client < clients; client++) {
            read(client, pipeline);
            pauses += coalescing.beginIteration(commands) ? 1 : 0;
        }
        return pauses;
    }

    @Test
    void reads_are_batched_for_many_non_pipelining_clients() {
        pausesInRound(MANY_CLIENTS, 1);
        pausesInRound(MANY_CLIENTS, 1);

        assertThat(pausesInRound(MANY_CLIENTS, 1)).isEqualTo(MANY_CLIENTS);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, ReadCoalescing.FREQUENT_WITHIN_READS - 1})
    void a_few_alternating_clients_are_never_delayed(int clients) {
        for (int round = 0; round < 100; round++) {
            assertThat(pausesInRound(clients, 1)).isZero();
        }
    }

    @Test
    void deep_pipelines_are_never_delayed() {
        pausesInRound(MANY_CLIENTS, 1);

        assertThat(pausesInRound(MANY_CLIENTS, ReadCoalescing.FULL_BATCH_COMMANDS))
                .isZero();
    }

    @Test
    void reads_of_a_busy_client_are_not_delayed_to_batch_them_with_mostly_idle_clients() {
        pausesInRound(MANY_CLIENTS, 1);
        for (int occasional = 1; occasional < MANY_CLIENTS; occasional++) {
            read(0, 1);
            read(0, 1);
            assertThat(coalescing.beginIteration(commands)).isFalse();

            read(occasional, 1);
            assertThat(coalescing.beginIteration(commands)).isFalse();
        }
    }

    @Test
    void a_client_that_connects_for_each_request_is_never_delayed() {
        for (int request = 0; request < 100; request++) {
            lastReads[0] = 0;

            assertThat(pausesInRound(1, 1)).isZero();
        }
    }

    @Test
    void the_event_loop_does_not_wait_to_batch_reads_after_an_iteration_without_reads() {
        pausesInRound(MANY_CLIENTS, 1);
        pausesInRound(MANY_CLIENTS, 1);

        assertThat(coalescing.beginIteration(commands)).isFalse();
    }
}
