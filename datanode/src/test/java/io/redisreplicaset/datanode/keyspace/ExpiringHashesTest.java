package io.redisreplicaset.datanode.keyspace;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.memory.CheckedMemory;
import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.structure.KeyHash;
import io.redisreplicaset.datanode.value.HashValue;
import io.redisreplicaset.testing.TestSeed;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Each database's index of hashes with field TTLs must stay correct under random operations.
final class ExpiringHashesTest {
    private static final int DATABASES = 2;
    private static final int KEYS = 60;

    private final long seed = TestSeed.next();
    private final SplittableRandom random = new SplittableRandom(seed);
    private final Memory memory = CheckedMemory.reserve();
    private final Keyspace keyspace = new Keyspace(memory, new KeyHash(seed, 2), random, DATABASES);

    /// Per database, the number of fields with a TTL for each key. A negative number marks a string key.
    private final List<Map<String, Integer>> expected = new ArrayList<>(List.of(new HashMap<>(), new HashMap<>()));

    @AfterEach
    void close() {
        memory.close();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    private HashValue hash(Database database, StoredKey key) {
        return (HashValue) database.collection(key);
    }

    private void make(Database database, String name) {
        HashValue hash = HashValue.create(keyspace.values());
        int expiring = random.nextInt(3);
        for (int i = random.nextInt(20) == 0 ? 600 : 4; i >= 0; i--) {
            hash.put(bytes("f" + i), bytes("v"));
        }
        for (int i = 0; i < expiring; i++) {
            hash.expire(bytes("f" + i), 0, 2, 1 + random.nextInt(100));
        }
        database.put(bytes(name), 0, name.length(), hash, random.nextBoolean() ? 1_000 : StoredKey.NO_EXPIRY);
        expected.get(database.index()).put(name, expiring);
    }

    private void change(Database database, String name, StoredKey key) {
        Map<String, Integer> keys = expected.get(database.index());
        int expiring = keys.getOrDefault(name, 0);
        int target = random.nextInt(DATABASES);
        String other = "k" + random.nextInt(KEYS);
        switch (random.nextInt(9)) {
            case 0 -> {
                database.remove(key);
                keys.remove(name);
            }
            case 1 -> {
                if (!keys.containsKey(other)) {
                    database.rename(key, bytes(other));
                    keys.put(other, expiring);
                    keys.remove(name);
                }
            }
            case 2 -> {
                if (!expected.get(target).containsKey(name)) {
                    database.move(key, keyspace.database(target));
                    keys.remove(name);
                    expected.get(target).put(name, expiring);
                }
            }
            case 3 -> {
                if (target != database.index() || !other.equals(name)) {
                    database.copy(key, keyspace.database(target), bytes(other));
                    expected.get(target).put(other, expiring);
                }
            }
            case 4 -> database.expireAt(key, 2_000);
            case 5 -> database.persist(key);
            case 6 -> {
                database.strings().set(bytes(name), bytes("a string"), StoredKey.SAME_EXPIRY);
                keys.put(name, -1);
            }
            default -> changeFields(database, name, key, expiring);
        }
    }

    private void changeFields(Database database, String name, StoredKey key, int expiring) {
        if (expiring < 0) {
            return;
        }
        // Give a random number of fields a TTL, and remove it from the others.
        int now = random.nextInt(4);
        for (int i = 0; i < 4; i++) {
            hash(database, key).expire(bytes("f" + i), 0, 2, i < now ? 50 : HashValue.NO_TTL);
        }
        expected.get(database.index()).put(name, now);
    }

    private void check() {
        for (int number = 0; number < DATABASES; number++) {
            ExpiryIndex sample = keyspace.database(number).expiringHashes();
            TreeSet<String> found = new TreeSet<>();
            for (int position = 0; position < sample.end(); position++) {
                StoredKey key = sample.at(position);
                if (key != null) {
                    found.add(new String(key.bytes(), StandardCharsets.US_ASCII));
                }
            }
            keyspace.endCommand();
            assertThat(found)
                    .as("database %d, seed %d", number, seed)
                    .isEqualTo(expected.get(number).entrySet().stream()
                            .filter(each -> each.getValue() > 0)
                            .map(Map.Entry::getKey)
                            .collect(Collectors.toCollection(TreeSet::new)));
            assertThat(sample.size()).as("seed %d", seed).isEqualTo(found.size());
        }
        assertThat(keyspace.hasFieldTtls())
                .isEqualTo(keyspace.databases().stream()
                        .anyMatch(each -> each.expiringHashes().size() > 0));
    }

    @Test
    void the_index_of_hashes_with_field_ttls_stays_consistent_under_random_operations() {
        for (int i = 1; i < 20_000; i++) {
            int number = random.nextInt(DATABASES);
            Database database = keyspace.database(number);
            String name = "k" + random.nextInt(KEYS);
            StoredKey key = database.find(bytes(name));
            if (key == null || random.nextInt(10) == 0) {
                make(database, name);
            } else {
                change(database, name, key);
            }
            if (i % 1_000 == 0) {
                keyspace.swap(0, 1);
                expected.add(expected.removeFirst());
            }
            if (i % 3_000 == 0) {
                keyspace.clear(database);
                expected.get(number).clear();
            }
            if (i % 2_000 == 500) {
                memory.beginSnapshot(Long.MAX_VALUE);
            } else if (i % 2_000 == 1_000) {
                memory.endSnapshot();
                keyspace.beginCompaction(false);
            }
            keyspace.endCommand();
            keyspace.lazyFreeStep();
            if (keyspace.isCompacting()) {
                keyspace.compact();
            }
            if (i % 50 == 0) {
                check();
            }
        }
    }
}
