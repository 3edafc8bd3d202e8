package io.redisreplicaset.datanode.engine;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/// A listpack or stream node is copied to the heap whole, so its size is capped regardless of the settings.
final class ListpackSizeLimitTest {
    private static final String VALUE = "x".repeat(400_000);

    private final ClientUnderTest client =
            new EngineUnderTest("hash-max-listpack-value 1000000", "stream-node-max-bytes 0").client();

    @Test
    void a_hash_converts_from_listpack_to_hashtable_above_one_megabyte() {
        client.send("HSET", "h", "a", VALUE, "b", VALUE);
        assertThat(client.send("OBJECT ENCODING h")).contains("listpack");

        client.send("HSET", "h", "c", VALUE);

        assertThat(client.send("OBJECT ENCODING h")).contains("hashtable");
    }

    @Test
    void large_stream_entries_are_split_into_listpacks_of_about_one_megabyte() {
        for (int i = 0; i < 3; i++) {
            client.send("XADD", "x", "*", "field", VALUE);
        }

        // Approximate trimming removes only whole stream nodes.
        assertThat(client.send("XTRIM x MAXLEN ~ 1 LIMIT 0")).isEqualTo(":2");
    }
}
