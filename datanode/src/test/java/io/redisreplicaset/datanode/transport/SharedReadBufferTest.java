package io.redisreplicaset.datanode.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.api.Test;

final class SharedReadBufferTest {
    private final SharedReadBuffer buffer = new SharedReadBuffer(64);

    @Test
    void a_flooding_connection_is_read_only_once_per_event_loop_iteration() {
        assertThat(readsPerIteration(0)).isEqualTo(1);
    }

    @Test
    void a_large_request_is_read_to_its_end() {
        assertThat(readsPerIteration(2)).isEqualTo(3);
    }

    @Test
    void an_endless_request_does_not_starve_other_connections() {
        assertThat(readsPerIteration(1000)).isEqualTo(16);
    }

    private int readsPerIteration(int withoutWholeRequest) {
        var handle = buffer.newHandle();
        handle.reset(new EmbeddedChannel().config());
        int reads = 0;
        do {
            handle.allocate(UnpooledByteBufAllocator.DEFAULT).release();
            handle.attemptedBytesRead(64);
            handle.lastBytesRead(64);
            handle.incMessagesRead(1);
            if (reads++ < withoutWholeRequest) {
                buffer.readOn();
            }
        } while (handle.continueReading());
        return reads;
    }
}
