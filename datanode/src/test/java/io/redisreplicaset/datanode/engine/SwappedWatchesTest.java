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
    void an_expired_key_in_the_place_of_none_is_no_change() {
        expired(1);
        client.send("WATCH k");

        other.send("SWAPDB 0 1");

        assertThat(transaction()).isEqualTo("[+PONG]");
    }

    @Test
    void no_key_in_the_place_of_an_expired_one_is_no_change() {
        expired(0);
        client.send("WATCH k");

        other.send("SWAPDB 0 1");

        assertThat(transaction()).isEqualTo("[+PONG]");
    }

    @Test
    void an_expired_key_in_the_place_of_another_is_no_change() {
        expired(0);
        expired(1);
        client.send("WATCH k");

        other.send("SWAPDB 0 1");

        assertThat(transaction()).isEqualTo("[+PONG]");
    }

    @Test
    void a_living_key_in_the_place_of_an_expired_one_is_a_change() {
        expired(0);
        other.send("SELECT 1");
        other.send("SET k v");
        client.send("WATCH k");

        other.send("SWAPDB 0 1");

        assertThat(transaction()).isEqualTo("nil[]");
    }

    @Test
    void an_expired_key_in_the_place_of_a_living_one_is_a_change() {
        expired(1);
        client.send("SET k v");
        client.send("WATCH k");

        other.send("SWAPDB 0 1");

        assertThat(transaction()).isEqualTo("nil[]");
    }

    @Test
    void to_empty_a_database_changes_its_living_keys_only() {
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
