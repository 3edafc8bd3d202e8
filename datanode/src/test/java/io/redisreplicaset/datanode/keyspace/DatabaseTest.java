package io.redisreplicaset.datanode.keyspace;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.memory.CheckedMemory;
import io.redisreplicaset.datanode.structure.KeyHash;
import io.redisreplicaset.datanode.value.Encoding;
import io.redisreplicaset.datanode.value.ListValue;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DatabaseTest {
    private final SplittableRandom random = new SplittableRandom(3);
    private final CheckedMemory memory = CheckedMemory.reserve();
    private final Keyspace keyspace = new Keyspace(memory, new KeyHash(1, 2), random, 4);
    private final Database database = keyspace.database(0);

    @AfterEach
    void close() {
        memory.close();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    private StoredKey set(String key, String value) {
        return database.strings().set(bytes(key), bytes(value), StoredKey.NO_EXPIRY);
    }

    private StoredKey find(String key) {
        return Objects.requireNonNull(database.find(bytes(key)), key);
    }

    private static String text(StoredKey key) {
        return new String(key.string().bytes(), StandardCharsets.US_ASCII);
    }

    @Test
    void copies_keys_on_insert_and_looks_them_up_by_buffer_slice() {
        byte[] request = bytes("SET key value");
        database.strings().set(request, 4, 3, request, 8, 5, StoredKey.NO_EXPIRY);
        request[4] = 'X';

        StoredKey found = Objects.requireNonNull(database.find(bytes("GETkey"), 3, 3));
        assertThat(found.bytes()).isEqualTo(bytes("key"));
        assertThat(text(found)).isEqualTo("value");
        assertThat(database.find(bytes("ke"))).isNull();
        assertThat(database.find(bytes("keys"))).isNull();
    }

    private int putList(String key, long expireAt) {
        ListValue list = ListValue.create(keyspace.values());
        list.addLast(bytes("element"));
        database.put(bytes(key), 0, key.length(), list, expireAt);
        return list.root();
    }

    @Test
    void prefetch_loads_keys_and_then_their_collection_headers() {
        String longKey = "k".repeat(70_000);
        set("string", "value");
        int plain = putList("plain", StoredKey.NO_EXPIRY);
        int expiring = putList("expiring", 1000);
        int ofLongKey = putList(longKey, 1000);
        Prefetch keys = new Prefetch(memory);
        StringBuilder names = new StringBuilder();
        for (String key : new String[] {"string", "plain", "missing", "expiring", longKey}) {
            keys.add(names.length(), key.length());
            names.append(key);
        }

        keys.run(database, bytes(names.toString()));

        assertThat(memory.lastPrefetched()).containsExactly(plain, expiring, ofLongKey);
    }

    @Test
    void lookups_stay_correct_after_a_prefetch_and_after_the_buffer_is_reused() {
        List.of("a", "b", "ab", "c").forEach(key -> set(key, "value"));
        byte[] buffer = bytes("ab");
        Prefetch keys = new Prefetch(memory);
        keys.add(0, 1);
        keys.add(1, 1);

        keys.run(database, buffer);

        assertThat(database.find(buffer, 0, 2)).isNotNull();
        assertThat(database.find(buffer, 1, 1)).isNotNull();
        assertThat(database.find(buffer, 0, 1)).isNotNull();

        keyspace.hashCache().clear();
        buffer[1] = 'c';

        assertThat(database.find(buffer, 1, 1)).isNotNull();
    }

    @Test
    void a_key_expires_only_after_its_expiry_millisecond() {
        StoredKey key = set("a", "1");
        assertThat(key.isExpired(Long.MAX_VALUE)).isFalse();

        database.expireAt(key, 1000);

        assertThat(key.isExpired(999)).isFalse();
        assertThat(key.isExpired(1000)).isFalse();
        assertThat(key.isExpired(1001)).isTrue();
        assertThat(find("a").expireAtMillis()).isEqualTo(1000);
    }

    @Test
    void random_sampling_finds_the_only_remaining_volatile_key_during_a_snapshot() {
        for (int i = 0; i < 5_000; i++) {
            database.expireAt(set("key" + i, "value"), 1000);
            keyspace.endCommand();
        }
        memory.beginSnapshot(Long.MAX_VALUE);
        for (int i = 0; i < 5_000; i++) {
            if (i != 3_000) {
                database.remove(find("key" + i));
                keyspace.endCommand();
            }
        }

        assertThat(Objects.requireNonNull(database.expiring().random(random)).bytes())
                .isEqualTo(bytes("key3000"));
        memory.endSnapshot();
    }

    @Test
    void persist_returns_true_only_if_the_key_had_a_ttl() {
        database.expireAt(set("a", "1"), 1000);

        assertThat(database.persist(find("a"))).isTrue();
        assertThat(database.persist(find("a"))).isFalse();
        assertThat(database.expiringSize()).isZero();
    }

    @Test
    void random_sampling_can_return_every_volatile_key() {
        Set<String> expiring = new HashSet<>();
        for (int i = 0; i < 20; i++) {
            StoredKey key = set("k" + i, "v");
            if (i % 2 == 0) {
                database.expireAt(key, 1);
                expiring.add("k" + i);
            }
        }
        Set<String> drawn = new HashSet<>();
        for (int i = 0; i < 1000; i++) {
            StoredKey key = Objects.requireNonNull(database.expiring().random(random));
            drawn.add(new String(key.bytes(), StandardCharsets.US_ASCII));
            keyspace.endCommand();
        }
        assertThat(drawn).isEqualTo(expiring);
    }

    @Test
    void stored_key_objects_are_reused_only_after_the_command_ends() {
        Set<StoredKey> all = new HashSet<>();
        for (int i = 0; i < 200; i++) {
            all.add(set("k" + i, "v"));
        }
        assertThat(all).hasSize(200);
        keyspace.endCommand();
        assertThat(all).contains(find("k5"));
    }

    private void add(StringBatchInserter strings, String key, String value, long expireAt) {
        strings.add(bytes(key), 0, key.length(), bytes(value), 0, value.length(), expireAt);
    }

    @Test
    void a_batch_insert_adds_all_keys_on_flush() {
        StringBatchInserter strings = database.newStrings();
        for (int i = 0; i < StringBatchInserter.MAX_BATCH; i++) {
            assertThat(strings.isFull()).isFalse();
            add(strings, "key" + i, "value" + i, i % 2 == 0 ? 1000 : StoredKey.NO_EXPIRY);
        }
        assertThat(strings.isFull()).isTrue();
        assertThat(database.size()).isZero();

        assertThat(strings.flush()).isNull();

        assertThat(database.size()).isEqualTo(StringBatchInserter.MAX_BATCH);
        assertThat(database.expiringSize()).isEqualTo(StringBatchInserter.MAX_BATCH / 2);
        assertThat(text(find("key31"))).isEqualTo("value31");
        assertThat(find("key30").expireAtMillis()).isEqualTo(1000);
    }

    @Test
    void a_batch_insert_overwrites_and_reports_a_duplicate_key() {
        database.expireAt(set("a", "old"), 1000);
        StringBatchInserter strings = database.newStrings();
        add(strings, "a", "12", StoredKey.NO_EXPIRY);
        add(strings, "b", "x".repeat(40_000), StoredKey.NO_EXPIRY);

        assertThat(strings.flush()).isEqualTo(bytes("a"));

        assertThat(find("a").encoding()).isEqualTo(Encoding.INT);
        assertThat(database.expiringSize()).isZero();
        assertThat(find("b").string().length()).isEqualTo(40_000);
        assertThat(strings.flush()).isNull();
    }

    @Test
    void a_discarded_batch_insert_leaks_no_memory() {
        long before = memory.usedBytes();
        StringBatchInserter strings = database.newStrings();
        add(strings, "a", "value", 1000);
        add(strings, "b", "x".repeat(40_000), StoredKey.NO_EXPIRY);
        strings.discard();

        assertThat(memory.usedBytes()).isEqualTo(before);
        assertThat(strings.flush()).isNull();
        assertThat(database.size()).isZero();
    }

    @Test
    void setting_a_chunked_string_replaces_the_old_value_and_ttl() {
        byte[] text = bytes("part of it ".repeat(10_000));
        byte[] key = bytes("a");
        database.expireAt(set("a", "before"), 1000);
        ChunkedStringBuilder arriving = database.strings().beginChunked(text.length);
        for (int at = 0; at < text.length; at += 11) {
            memory.endCommand();
            arriving.add(text, at, 11);
        }
        assertThat(text(find("a"))).isEqualTo("before");

        database.strings().set(key, 0, 1, arriving, StoredKey.NO_EXPIRY);

        assertThat(find("a").string().bytes()).isEqualTo(text);
        assertThat(database.expiringSize()).isZero();
        assertThat(database.size()).isEqualTo(1);
    }

    @Test
    void expire_rename_and_move_do_not_copy_a_large_value() {
        StoredKey key = set("a", "x".repeat(100_000));
        long valueAt = key.valueAt();

        database.expireAt(key, 1000);
        assertThat(key.valueAt()).isEqualTo(valueAt);
        StoredKey renamed = database.rename(key, bytes("another"));
        assertThat(renamed.valueAt()).isEqualTo(valueAt);
        assertThat(renamed.expireAtMillis()).isEqualTo(1000);
        database.move(renamed, keyspace.database(1));

        assertThat(Objects.requireNonNull(keyspace.database(1).find(bytes("another")))
                        .valueAt())
                .isEqualTo(valueAt);
        assertThat(database.size() + database.expiringSize()).isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "0,int",
        "-1,int",
        "9223372036854775807,int",
        "-9223372036854775808,int",
        "9223372036854775808,embstr",
        "01,embstr",
        "+1,embstr",
        "1.5,embstr",
        "-0,embstr",
        "'',embstr",
        "' 1',embstr",
        "12345678901234567890123456789012345678901234,embstr",
        "123456789012345678901234567890123456789012345,raw"
    })
    void string_encodings_match_redis(String value, String encoding) {
        StoredKey key = set("a", value);

        assertThat(key.encoding().text()).isEqualTo(encoding);
        assertThat(key.encoding().type()).isEqualTo("string");
        assertThat(text(key)).isEqualTo(value);
        assertThat(key.string().length()).isEqualTo(value.length());
    }

    @Test
    void repeated_appends_reallocate_a_large_string_only_once_per_4_kib() {
        StoredKey key = set("a", "x".repeat(50_000));
        database.strings().write(key, 50_000, bytes("y".repeat(5_000)), 0, 5_000);
        long valueAt = key.valueAt();
        int moves = 0;
        keyspace.endCommand();

        for (int i = 0; i < 45_000; i++) {
            StoredKey again = find("a");
            database.strings().write(again, again.string().length(), bytes("y"), 0, 1);
            moves += again.valueAt() == valueAt ? 0 : 1;
            valueAt = again.valueAt();
            keyspace.endCommand();
        }

        assertThat(moves).as("one for each 4 KiB").isEqualTo(11);
        assertThat(text(find("a"))).isEqualTo("x".repeat(50_000) + "y".repeat(50_000));
        assertThat(database.memoryOf(find("a"), 1)).isLessThan(106_250);
    }
}
