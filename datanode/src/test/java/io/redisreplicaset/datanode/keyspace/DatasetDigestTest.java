package io.redisreplicaset.datanode.keyspace;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.memory.CheckedMemory;
import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.structure.KeyHash;
import java.nio.charset.StandardCharsets;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Compares digests with those of redis-server 7.0.15. The DEBUG transcripts contain more cases.
final class DatasetDigestTest {
    private final Memory memory = CheckedMemory.reserve();
    private final Keyspace keyspace = new Keyspace(memory, new KeyHash(1, 2), new SplittableRandom(1), 4);

    @AfterEach
    void close() {
        memory.close();
    }

    private StoredKey put(int database, String key, String value) {
        return keyspace.database(database).strings().set(ascii(key), ascii(value), StoredKey.NO_EXPIRY);
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    @Test
    void an_empty_dataset_has_an_all_zero_digest() {
        assertThat(DatasetDigest.ofAll(keyspace.reader())).isEqualTo("0".repeat(40));
    }

    @Test
    void the_digest_matches_debug_digest_of_redis() {
        put(0, "a", "1");
        assertThat(DatasetDigest.ofAll(keyspace.reader())).isEqualTo("943d800368fb9c0e951138f1bc0e313ac769d91f");

        keyspace.database(2).expireAt(put(2, "b", "two"), 33_177_117_420_000L);
        assertThat(DatasetDigest.ofAll(keyspace.reader())).isEqualTo("e147e2988588498879ab927a1ce886343e478830");
    }

    @Test
    void the_digest_is_independent_of_insertion_order_and_encoding() {
        for (int i = 0; i < 100; i++) {
            put(0, "k" + i, "v" + i);
        }
        String forwards = DatasetDigest.ofAll(keyspace.reader());
        keyspace.clear();
        for (int i = 99; i >= 0; i--) {
            StoredKey key = put(0, "k" + i, "v");
            byte[] rest = ascii(Integer.toString(i));
            keyspace.database(0).strings().write(key, 1, rest, 0, rest.length);
        }

        assertThat(DatasetDigest.ofAll(keyspace.reader())).isEqualTo(forwards);
    }

    @Test
    void the_digest_covers_keys_values_databases_and_the_presence_of_a_ttl() {
        put(0, "a", "1");
        String before = DatasetDigest.ofAll(keyspace.reader());

        put(0, "a", "2");
        assertThat(DatasetDigest.ofAll(keyspace.reader())).isNotEqualTo(before);
        StoredKey key = put(0, "a", "1");
        assertThat(DatasetDigest.ofAll(keyspace.reader())).isEqualTo(before);
        keyspace.database(0).expireAt(key, 5);
        String expiring = DatasetDigest.ofAll(keyspace.reader());
        assertThat(expiring).isNotEqualTo(before);
        keyspace.database(0).expireAt(key, 6);
        assertThat(DatasetDigest.ofAll(keyspace.reader())).isEqualTo(expiring);
        keyspace.database(0).persist(key);
        keyspace.swap(0, 1);
        assertThat(DatasetDigest.ofAll(keyspace.reader())).isNotEqualTo(before);
    }
}
