package io.redisreplicaset.datanode.engine;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Tests push messages that a request triggers for its own client when the reply buffer is already full.
final class PushOverflowTest {
    private static final int MAX_BYTES = 16 * 1024;
    private static final String KEY = "k".repeat(1000);

    private final EngineUnderTest node = EngineUnderTest.withReplyBytes(MAX_BYTES);
    private final ClientUnderTest client = node.client();
    private final ClientUnderTest other = node.client();

    @BeforeEach
    void a_value_that_nearly_fills_a_reply() {
        other.send("SET large " + "x".repeat(MAX_BYTES - 200));
        other.send("SADD " + KEY + " m");
        client.send("HELLO 3");
    }

    private void removeBehindLargeReply() {
        client.sendPipeline("MULTI", "GET large", "SREM " + KEY + " m");
        client.send("EXEC");
    }

    private void requireClosedAndDone() {
        assertThat(other.send("EXISTS " + KEY)).isEqualTo(":0");
        assertThat(node.replica().digest()).isEqualTo(node.digest());
        assertThat(client.connection.isClosed).isTrue();
        assertThat(node.logged).singleElement().asString().contains("output buffer limits");
    }

    @Test
    void an_invalidation_that_overflows_the_output_buffer_closes_only_that_client() {
        client.send("CLIENT TRACKING ON");
        client.send("SCARD " + KEY);

        removeBehindLargeReply();

        requireClosedAndDone();
    }

    @Test
    void a_keyspace_event_that_overflows_an_output_buffer_does_not_abort_the_command() {
        other.send("CONFIG SET notify-keyspace-events KEA");
        client.send("PSUBSCRIBE __key*");

        removeBehindLargeReply();

        requireClosedAndDone();
    }
}
