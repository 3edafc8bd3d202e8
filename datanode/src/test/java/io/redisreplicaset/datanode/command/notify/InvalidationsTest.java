package io.redisreplicaset.datanode.command.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Tests client-side caching (CLIENT TRACKING) beyond what the recorded Redis transcripts cover.
final class InvalidationsTest {
    private final EngineUnderTest node = new EngineUnderTest("enable-debug-command yes");
    private final ClientUnderTest reader = node.client();
    private final ClientUnderTest writer = node.client();

    @BeforeEach
    void the_reader_tracks() {
        reader.send("HELLO 3");
        reader.send("CLIENT TRACKING ON");
    }

    private String receivedPushes() {
        node.runIteration();
        return reader.received();
    }

    @Test
    void active_expiry_invalidates_the_key() {
        writer.send("SET k 1 PX 1000");
        reader.send("GET k");

        node.advanceTime(2_000);

        assertThat(reader.received()).isEqualTo(">[\"invalidate\", [\"k\"]]");
    }

    @Test
    void an_evicted_key_is_invalidated_before_the_reply_of_the_command_that_evicted_it() {
        writer.send("CONFIG SET maxmemory-policy volatile-random");
        writer.send("SET k 1 EX 1000");
        writer.send("SET big " + "x".repeat(1000));
        reader.send("GET k");
        writer.send("CONFIG SET maxmemory " + (node.core.memoryLimits().use().usedBytes() - 1));

        assertThat(reader.send("EXISTS big")).isEqualTo(">[\"invalidate\", [\"k\"]]\n:1");
    }

    @Test
    void a_replicated_write_invalidates_the_key() {
        reader.send("GET k");

        node.fromUpstream("SET", "k", "1");

        assertThat(reader.received()).isEqualTo(">[\"invalidate\", [\"k\"]]");
    }

    @Test
    void a_client_is_notified_that_its_redirect_target_has_disconnected() {
        ClientUnderTest listener = node.client();
        long id = listener.client().id();
        reader.send("CLIENT TRACKING ON REDIRECT " + id);
        reader.send("GET k");
        listener.disconnect();

        writer.send("SET k 1");

        assertThat(reader.received()).isEqualTo(">[\"tracking-redir-broken\", :" + id + "]");
        assertThat(reader.send("CLIENT TRACKINGINFO")).contains("~[\"on\", \"broken_redirect\"]");
        assertThat(reader.send("CLIENT INFO")).contains(" flags=tR ", " redir=" + id + " ");
    }

    @Test
    void exceeding_tracking_table_max_keys_invalidates_the_oldest_keys_first() {
        reader.send("MGET a b c");

        writer.send("CONFIG SET tracking-table-max-keys 1");

        assertThat(receivedPushes()).isEqualTo(">[\"invalidate\", [\"a\"]]\n>[\"invalidate\", [\"b\"]]");
        assertThat(writer.send("INFO stats")).contains("tracking_total_keys:1", "tracking_total_items:1");
    }

    @Test
    void bcast_tracking_sends_one_null_invalidation_when_too_many_keys_change_at_once() {
        reader.send("CLIENT TRACKING OFF");
        reader.send("CLIENT TRACKING ON BCAST PREFIX key");

        writer.send("DEBUG POPULATE 12000");

        assertThat(receivedPushes()).isEqualTo(">[\"invalidate\", null]");
        writer.send("SET key:1 x");
        assertThat(receivedPushes()).isEqualTo(">[\"invalidate\", [\"key:1\"]]");
    }

    @Test
    void noloop_still_invalidates_a_key_that_another_client_also_changed() {
        reader.send("CLIENT TRACKING OFF");
        reader.send("CLIENT TRACKING ON BCAST NOLOOP");

        reader.send("MSET mine 1 ours 1");
        writer.send("SET ours 2");
        reader.send("SET ours 3");

        assertThat(receivedPushes()).isEqualTo(">[\"invalidate\", [\"ours\"]]");
    }

    @Test
    void a_disconnect_frees_the_tracking_state_of_the_client() {
        long takenBefore = node.core.clientState().clients().queryBufferBudget().takenBytes();
        ClientUnderTest other = node.client();
        other.send("CLIENT TRACKING ON BCAST PREFIX a PREFIX b");
        assertThat(writer.send("INFO stats")).contains("tracking_total_prefixes:2");
        assertThat(writer.send("INFO clients")).contains("tracking_clients:2");

        other.disconnect();

        assertThat(writer.send("INFO stats")).contains("tracking_total_prefixes:0");
        assertThat(writer.send("INFO clients")).contains("tracking_clients:1");
        assertThat(node.core.clientState().clients().queryBufferBudget().takenBytes())
                .isEqualTo(takenBefore);
    }
}
