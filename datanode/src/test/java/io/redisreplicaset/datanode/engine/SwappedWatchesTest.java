package io.redisreplicaset.datanode.engine;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/// Tests WATCH with SWAPDB, FLUSHDB and FLUSHALL. An expired key counts as missing.
final class SwappedWatchesTest {
    private final EngineUnderTest node = new EngineUnderTest();
    private final ClientUnderTest client = node.client();
    private final ClientUnderTest other = node.client();

    /// Creates a key that has expired but is not deleted yet.
    private void expired(int database) {
        other.send("SELECT " + database);
        other.send("SET k v PX 1");
        node.clock.advanceMillis(2);
    }

    private String transaction() {
        client.send("MULTI");
        client.send("PING");
        return client.send("EXEC");
    }

    @Test
    void swapdb_from_a_missing_to_an_expired_key_does_not_abort_exec() {
        expired(1);
        client.send("WATCH k");

        other.send("SWAPDB 0 1");

        assertThat(transaction()).isEqualTo("[+PONG]");
    }

    @Test
    void swapdb_from_an_expired_to_a_missing_key_does_not_abort_exec() {
        expired(0);
        client.send("WATCH k");

        other.send("SWAPDB 0 1");

        assertThat(transaction()).isEqualTo("[+PONG]");
    }

    @Test
    void swapdb_between_two_expired_keys_does_not_abort_exec() {
        expired(0);
        expired(1);
        client.send("WATCH k");

        other.send("SWAPDB 0 1");

        assertThat(transaction()).isEqualTo("[+PONG]");
    }

    @Test
    void swapdb_from_an_expired_to_a_live_key_aborts_exec() {
        expired(0);
        other.send("SELECT 1");
        other.send("SET k v");
        client.send("WATCH k");

        other.send("SWAPDB 0 1");

        assertThat(transaction()).isEqualTo("nil[]");
    }

    @Test
    void swapdb_from_a_live_to_an_expired_key_aborts_exec() {
        expired(1);
        client.send("SET k v");
        client.send("WATCH k");

        other.send("SWAPDB 0 1");

        assertThat(transaction()).isEqualTo("nil[]");
    }

    @Test
    void a_flush_aborts_exec_only_if_the_watched_key_had_not_expired() {
        expired(0);
        client.send("WATCH k");
        other.send("FLUSHDB");
        assertThat(transaction()).isEqualTo("[+PONG]");

        client.send("SET k v");
        client.send("WATCH k");
        other.send("FLUSHALL");
        assertThat(transaction()).isEqualTo("nil[]");
    }
}
