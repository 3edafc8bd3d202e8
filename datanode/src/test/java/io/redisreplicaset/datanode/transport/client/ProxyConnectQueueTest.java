package io.redisreplicaset.datanode.transport.client;

import static io.redisreplicaset.datanode.transport.client.ProxyConnectQueue.MAX_WAIT_NANOS;
import static io.redisreplicaset.datanode.transport.client.ProxyConnectQueue.NO_MASTER_TIMEOUT_NANOS;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class ProxyConnectQueueTest {
    private final ProxyConnectQueue line = new ProxyConnectQueue(0);

    @Test
    void few_ask_at_once_where_that_takes_a_handshake() {
        line.connecting(8);

        assertThat(line.mayConnect(true)).isFalse();
        assertThat(line.mayConnect(false)).isTrue();
        line.connecting(-1);
        assertThat(line.mayConnect(true)).isTrue();
    }

    @Test
    void patience_lasts_while_the_master_takes_others_but_not_for_ever() {
        assertThat(line.hasTimedOut(1, NO_MASTER_TIMEOUT_NANOS)).isFalse();
        assertThat(line.hasTimedOut(0, NO_MASTER_TIMEOUT_NANOS)).isTrue();

        line.recordProgress(MAX_WAIT_NANOS - 2);

        assertThat(line.hasTimedOut(0, MAX_WAIT_NANOS - 1)).isFalse();
        assertThat(line.hasTimedOut(0, MAX_WAIT_NANOS)).isTrue();
    }
}
