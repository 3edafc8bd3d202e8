package io.redisreplicaset.datanode.transport.proxy;

import static io.redisreplicaset.datanode.transport.proxy.ProxyConnectQueue.MAX_WAIT_NANOS;
import static io.redisreplicaset.datanode.transport.proxy.ProxyConnectQueue.NO_MASTER_TIMEOUT_NANOS;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class ProxyConnectQueueTest {
    private final ProxyConnectQueue queue = new ProxyConnectQueue(0);

    @Test
    void concurrent_connects_are_limited_if_they_need_a_handshake() {
        queue.connecting(8);

        assertThat(queue.mayConnect(true)).isFalse();
        assertThat(queue.mayConnect(false)).isTrue();
        queue.connecting(-1);
        assertThat(queue.mayConnect(true)).isTrue();
    }

    @Test
    void the_timeout_of_a_queued_client_is_extended_up_to_a_limit_while_the_queue_advances() {
        assertThat(queue.hasTimedOut(1, NO_MASTER_TIMEOUT_NANOS)).isFalse();
        assertThat(queue.hasTimedOut(0, NO_MASTER_TIMEOUT_NANOS)).isTrue();

        queue.recordProgress(MAX_WAIT_NANOS - 2);

        assertThat(queue.hasTimedOut(0, MAX_WAIT_NANOS - 1)).isFalse();
        assertThat(queue.hasTimedOut(0, MAX_WAIT_NANOS)).isTrue();
    }
}
