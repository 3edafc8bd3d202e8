package io.redisreplicaset.datanode.persistence.rdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.datanode.keyspace.DatabaseReader;
import io.redisreplicaset.datanode.keyspace.Keyspace;
import io.redisreplicaset.datanode.keyspace.KeyspaceReader;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.memory.CheckedMemory;
import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.structure.KeyHash;
import io.redisreplicaset.testing.TestSeed;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class RdbWriterTest {
    private final ByteArrayOutputStream file = new ByteArrayOutputStream();
    private final Memory memory = CheckedMemory.reserve();
    private final Keyspace keyspace = new Keyspace(memory, new KeyHash(1, 2), new SplittableRandom(1), 1);

    @AfterEach
    void close() {
        memory.close();
    }

    private StoredKey stored(byte[] key, byte[] value, long expireAt) {
        keyspace.endCommand();
        return keyspace.database(0).strings().set(key, value, expireAt);
    }

    private StoredKey stored(String key, byte[] value) {
        return stored(ascii(key), value, StoredKey.NO_EXPIRY);
    }

    @Test
    void output_matches_redis_byte_for_byte() {
        RdbWriter writer = new RdbWriter(true, false);
        writer.begin();
        writer.aux("redis-bits", "64");
        writer.database(0, 2, 1);
        writer.entry(stored(ascii("k"), ascii("v"), 4102444800123L));
        writer.entry(stored("300", ascii("-5")));
        writer.end();
        drain(writer);
        assertThat(HexFormat.of().formatHex(file.toByteArray()))
                .isEqualTo("524544495330303130" + "fa0a72656469732d62697473c040" + "fe00fb0201" + "fc7bd8c32cbb030000"
                        + "00016b0176" + "00c12c01c0fb" + "ff0000000000000000");
    }

    @Test
    void random_values_round_trip() throws RdbFormatException {
        long seed = TestSeed.next();
        Random random = new Random(seed);
        Map<String, String> expected = new LinkedHashMap<>();
        RdbWriter writer = new RdbWriter(random.nextBoolean(), random.nextBoolean());
        writer.begin();
        for (int i = 0; i < 3000; i++) {
            int database = random.nextInt(3);
            byte[] value = randomValue(random);
            byte[] key =
                    ascii(random.nextBoolean() ? "key" + i : Long.toString(random.nextLong() >> random.nextInt(64)));
            expected.put(database + "/" + text(key), text(value));
            writer.database(database, 1000, 0);
            writer.entry(stored(key, value, StoredKey.NO_EXPIRY));
            while (writer.hasRest()) {
                writer.writeRest(1 + random.nextInt(100_000));
                drainSometimes(writer, random);
            }
            drainSometimes(writer, random);
        }
        writer.end();
        drain(writer);

        ReadSnapshot read = ReadSnapshot.of(file.toByteArray());
        Map<String, String> found = new LinkedHashMap<>();
        read.entries.forEach((key, entry) -> found.put(key, entry.value()));
        assertThat(found).as("seed %d", seed).isEqualTo(expected);
    }

    @Test
    void writes_libraries_of_functions_before_the_first_database() throws RdbFormatException {
        RdbWriter writer = new RdbWriter(true, true);
        writer.begin();
        writer.library(ascii("#!lua name=a\n" + "x".repeat(100_000)));
        writer.library(ascii("b"));
        writer.database(0, 0, 0);
        writer.end();
        drain(writer);
        assertThat(ReadSnapshot.of(file.toByteArray()).events)
                .startsWith("library #!lua name=a\n" + "x".repeat(100_000), "library b", "database 0");
    }

    @Test
    void writes_the_sizes_of_each_database_before_its_entries() throws RdbFormatException {
        RdbWriter writer = new RdbWriter(true, true);
        writer.begin();
        for (int database : new int[] {0, 5}) {
            for (int i = 0; i < 3; i++) {
                writer.database(database, 3, 0);
                writer.entry(stored(database + "/" + i, ascii("1")));
            }
        }
        writer.end();
        drain(writer);
        ReadSnapshot read = ReadSnapshot.of(file.toByteArray());
        assertThat(read.entries).hasSize(6);
        assertThat(read.events.stream().filter("sizes 3 0"::equals)).hasSize(2);
        assertThat(read.events.stream().filter("database 0"::equals)).hasSize(1);
    }

    @Test
    void a_large_value_modified_during_the_save_is_written_with_its_original_content() throws RdbFormatException {
        byte[] original = new byte[1_000_000];
        new Random(5).nextBytes(original);
        StoredKey key = stored("k", original);
        DatabaseReader database = new KeyspaceReader(memory.beginSnapshot(1 << 30)).database(0);
        RdbWriter writer = new RdbWriter(true, true);
        writer.begin();
        writer.database(0, 1, 0);
        writer.entry(Objects.requireNonNull(database.next()));
        assertThat(writer.hasRest()).isTrue();
        writer.writeRest(1000);
        keyspace.database(0).strings().write(key, 500_000, ascii("changed"), 0, 7);
        keyspace.database(0).strings().write(key, 1_000_000, ascii("longer"), 0, 6);
        while (writer.hasRest()) {
            writer.writeRest(1000);
        }
        writer.end();
        drain(writer);
        assertThat(ReadSnapshot.of(file.toByteArray()).valueOf("k")).isEqualTo(text(original));
        assertThat(key.string().length()).isEqualTo(1_000_006);
    }

    @Test
    void rejects_a_new_entry_while_the_previous_is_unfinished() {
        RdbWriter writer = new RdbWriter(true, true);
        writer.begin();
        writer.database(0, 1, 0);
        writer.entry(stored("k", new byte[1_000_000]));
        assertThatThrownBy(() -> writer.entry(stored("l", ascii("1")))).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(writer::end).isInstanceOf(IllegalStateException.class);
    }

    private void drainSometimes(RdbWriter writer, Random random) {
        if (random.nextInt(10) == 0) {
            drain(writer);
        }
    }

    private void drain(RdbWriter writer) {
        file.write(writer.buffer(), 0, writer.size());
        writer.drained();
    }

    private static byte[] randomValue(Random random) {
        if (random.nextInt(3) == 0) {
            return ascii(Long.toString(random.nextLong() >> random.nextInt(64)));
        }
        byte[] value = new byte[random.nextInt(random.nextInt(500) == 0 ? 1_000_000 : 200)];
        if (random.nextBoolean()) {
            random.nextBytes(value);
        }
        return value;
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }
}
