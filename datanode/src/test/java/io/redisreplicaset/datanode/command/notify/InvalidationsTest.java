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

    private String news() {
        node.turn();
        return reader.received();
    }

    @Test
    void a_key_that_expires_on_its_own_is_told() {
        writer.send("SET k 1 PX 1000");
        reader.send("GET k");

        node.pass(2_000);

        assertThat(reader.received()).isEqualTo(">[\"invalidate\", [\"k\"]]");
    }

    @Test
    void a_key_that_is_evicted_is_told_before_the_reply_of_the_command_that_needed_its_memory() {
        writer.send("CONFIG SET maxmemory-policy volatile-random");
        writer.send("SET k 1 EX 1000");
        writer.send("SET big " + "x".repeat(1000));
        reader.send("GET k");
        writer.send("CONFIG SET maxmemory " + (node.core.memoryLimits().use().usedBytes() - 1));

        assertThat(reader.send("EXISTS big")).isEqualTo(">[\"invalidate\", [\"k\"]]\n:1");
    }

    @Test
    void a_change_that_comes_from_upstream_is_told() {
        reader.send("GET k");

        node.fromUpstream("SET", "k", "1");

        assertThat(reader.received()).isEqualTo(">[\"invalidate\", [\"k\"]]");
    }

    @Test
    void a_client_hears_that_the_one_is_gone_that_was_to_hear_for_it() {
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
    void keys_beyond_the_limit_count_as_changed_the_first_one_first() {
        reader.send("MGET a b c");

        writer.send("CONFIG SET tracking-table-max-keys 1");

        assertThat(news()).isEqualTo(">[\"invalidate\", [\"a\"]]\n>[\"invalidate\", [\"b\"]]");
        assertThat(writer.send("INFO stats")).contains("tracking_total_keys:1", "tracking_total_items:1");
    }

    @Test
    void too_many_changes_at_once_stand_for_all_keys() {
        reader.send("CLIENT TRACKING OFF");
        reader.send("CLIENT TRACKING ON BCAST PREFIX key");

        writer.send("DEBUG POPULATE 12000");

        assertThat(news()).isEqualTo(">[\"invalidate\", null]");
        writer.send("SET key:1 x");
        assertThat(news()).isEqualTo(">[\"invalidate\", [\"key:1\"]]");
    }

    @Test
    void what_a_client_and_somebody_else_have_changed_is_told_though_it_wants_no_echo() {
        reader.send("CLIENT TRACKING OFF");
        reader.send("CLIENT TRACKING ON BCAST NOLOOP");

        reader.send("MSET mine 1 ours 1");
        writer.send("SET ours 2");
        reader.send("SET ours 3");

        assertThat(news()).isEqualTo(">[\"invalidate\", [\"ours\"]]");
    }

    @Test
    void a_client_that_is_gone_leaves_nothing_behind() {
        long takenBefore = node.core.clientState().clients().queryBufferBudget().takenBytes();
        ClientUnderTest other = node.client();
        other.send("CLIENT TRACKING ON BCAST PREFIX a PREFIX b");
        assertThat(writer.send("INFO stats")).contains("tracking_total_prefixes:2");
        assertThat(writer.send("INFO clients")).contains("tracking_clients:2");

        other.disconnect();

        assertThat(writer.send("INFO stats")).contains("tracking_total_prefixes:0");
        assertThat(writer.send("INFO clients")).contains("tracking_clients:1");
        assertThat(node.core.clientState().clients().queryBufferBudget().takenBytes()).isEqualTo(takenBefore);
    }
}
