package io.redisreplicaset.datanode.keyspace;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.keyspace.RandomChanges.KeyState;
import io.redisreplicaset.datanode.memory.CheckedMemory;
import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.memory.MemoryRefusedException;
import io.redisreplicaset.datanode.memory.SnapshotView;
import io.redisreplicaset.datanode.structure.KeyHash;
import io.redisreplicaset.testing.TestSeed;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class KeyspaceTest {
    private final long seed = TestSeed.next();

    @Test
    void matches_a_reference_map_under_random_operations() {
        try (Memory memory = CheckedMemory.reserve()) {
            RandomChanges changes = new RandomChanges(memory, seed);
            for (int i = 0; i < 20_000; i++) {
                if (i % 5_000 == 1_000) {
                    memory.beginSnapshot(1 << 30);
                } else if (i % 5_000 == 3_000) {
                    memory.endSnapshot();
                }
                changes.next();
            }
            assertThat(RandomChanges.readAll(memory)).as("seed %s", seed).isEqualTo(changes.expected);
        }
    }

    @Test
    void key_lookup_and_the_expiry_index_stay_consistent_under_random_operations() {
        try (Memory memory = CheckedMemory.reserve()) {
            RandomChanges changes = new RandomChanges(memory, seed);
            for (int i = 0; i < 5_000; i++) {
                changes.next();
            }
            Database database = changes.keyspace.database(0);
            Map<String, KeyState> expiring = new HashMap<>(changes.expected.getFirst());
            expiring.forEach((name, kept) -> {
                StoredKey key = Objects.requireNonNull(database.find(RandomChanges.ascii(name)), name);
                assertThat(RandomChanges.kept(key))
                        .as("seed %s, %s", seed, name)
                        .isEqualTo(kept);
            });
            expiring.values().removeIf(kept -> kept.expireAt() == StoredKey.NO_EXPIRY);
            assertThat(database.expiringSize()).isEqualTo(expiring.size());
            for (int position = 0; position < database.expiring().end(); position++) {
                StoredKey key = database.expiring().at(position);
                if (key != null) {
                    assertThat(expiring.remove(RandomChanges.text(key.bytes()))).isNotNull();
                }
            }
            assertThat(expiring).as("seed %s", seed).isEmpty();
        }
    }

    @Test
    void another_thread_reads_a_snapshot_while_the_main_thread_writes() throws Exception {
        try (Memory memory = Memory.reserve(Memory.DEFAULT_CAPACITY)) {
            RandomChanges changes = new RandomChanges(memory, seed);
            for (int i = 0; i < 3_000; i++) {
                changes.next();
            }
            for (int snapshot = 0; snapshot < 50; snapshot++) {
                List<Map<String, KeyState>> instant = changes.copyOfExpected();
                SnapshotView view = memory.beginSnapshot(1L << 30);
                CompletableFuture<List<Map<String, KeyState>>> read = new CompletableFuture<>();
                Thread reader = Thread.ofPlatform().start(() -> {
                    try {
                        read.complete(RandomChanges.readAll(view));
                    } catch (RuntimeException | Error failed) {
                        read.completeExceptionally(failed);
                    }
                });
                for (int i = 0; i < 300 || !read.isDone(); i++) {
                    changes.next();
                }
                assertThat(read.get())
                        .as("seed %s, snapshot %s", seed, snapshot)
                        .isEqualTo(instant);
                reader.join();
                memory.endSnapshot();
            }
        }
    }

    @Test
    void clearing_frees_all_memory_incrementally() {
        try (Memory memory = CheckedMemory.reserve()) {
            RandomChanges changes = new RandomChanges(memory, seed);
            long before = memory.usedBytes();
            for (int i = 0; i < 5_000; i++) {
                changes.next();
            }
            changes.keyspace.clear();
            int slices = 0;
            while (changes.keyspace.hasPendingLazyFree()) {
                changes.keyspace.lazyFreeStep();
                slices++;
            }
            assertThat(memory.usedBytes()).as("seed %s", seed).isEqualTo(before);
            assertThat(slices).isGreaterThan(1);
        }
    }

    /// Value sizes vary so that writes need different spans. Once `prepare` succeeds, the write must not run out of
    /// memory.
    @Test
    void a_write_rejected_for_lack_of_memory_leaves_the_keyspace_unchanged() {
        try (Memory memory = CheckedMemory.reserve(24L << 20)) {
            Keyspace keyspace = new Keyspace(memory, new KeyHash(1, 2), new SplittableRandom(1), 2);
            Strings strings = keyspace.database(0).strings();
            SplittableRandom random = new SplittableRandom(seed);
            Map<String, Integer> lengths = new HashMap<>();
            int refused = 0;
            for (int i = 0; i < 20_000; i++) {
                if (i == 5_000) {
                    memory.beginSnapshot(1 << 20);
                }
                String name = "key:" + random.nextInt(5_000);
                byte[] value = new byte[random.nextInt(random.nextInt(100) == 0 ? 300_000 : 3_000)];
                if (keyspace.prepare(name.length() + value.length, 2)) {
                    strings.set(RandomChanges.ascii(name), value, random.nextInt(2) - 1);
                    lengths.put(name, value.length);
                } else {
                    refused++;
                    StoredKey victim =
                            Objects.requireNonNull(keyspace.database(0).random(random));
                    lengths.remove(RandomChanges.text(victim.bytes()));
                    keyspace.database(0).remove(victim);
                }
                keyspace.endCommand();
            }
            assertThat(refused).as("seed %s", seed).isGreaterThan(10);
            assertThat(keyspace.size()).isEqualTo(lengths.size());
            lengths.forEach((name, length) -> {
                StoredKey key = Objects.requireNonNull(keyspace.database(0).find(RandomChanges.ascii(name)), name);
                assertThat(key.string().length()).as("seed %s, %s", seed, name).isEqualTo(length);
            });
        }
    }

    @Test
    void a_large_expiry_index_can_grow_in_fragmented_memory() {
        try (Memory memory = Memory.reserve(64L << 20)) {
            Keyspace keyspace = new Keyspace(memory, new KeyHash(1, 2), new SplittableRandom(1), 1);
            Database database = keyspace.database(0);
            // Index one key two million times, so that the expiry index is nearly full and its next extent is 8 MiB.
            StoredKey many = database.strings().set(RandomChanges.ascii("many"), new byte[1], 1);
            while (database.expiringSize() < (2 << 20) - 5_000) {
                database.expiring().add(many.record());
            }
            leaveOnlyGaps(memory);

            for (int i = 0; i < 10_000 && keyspace.prepare(16, 2); i++) {
                database.strings().set(RandomChanges.ascii("more:" + i), new byte[1], 1);
                keyspace.endCommand();
            }

            assertThat(database.size()).isEqualTo(10_001);
        }
    }

    /// Fragments the memory: allocates all of it, then frees ranges of just under 8 MiB.
    private static void leaveOnlyGaps(Memory memory) {
        List<Integer> gaps = new ArrayList<>();
        try {
            while (true) {
                gaps.add(memory.allocate((8 << 20) - (128 << 10)));
                int _ = memory.allocate(70_000);
            }
        } catch (MemoryRefusedException _) {
            gaps.subList(0, gaps.size() - 1).forEach(memory::free);
        }
    }

    @Test
    void compaction_returns_memory_to_the_operating_system() {
        try (Memory memory = Memory.reserve(Memory.DEFAULT_CAPACITY)) {
            Keyspace keyspace = new Keyspace(memory, new KeyHash(1, 2), new SplittableRandom(1), 2);
            Database database = keyspace.database(0);
            int keys = 200_000;
            for (int i = 0; i < keys; i++) {
                database.strings().set(RandomChanges.ascii("key:" + i), new byte[100 + i % 50], i % 3 - 1);
                keyspace.endCommand();
            }
            for (int i = 0; i < keys; i++) {
                if (i % 5 != 0) {
                    database.remove(Objects.requireNonNull(database.find(RandomChanges.ascii("key:" + i))));
                    keyspace.endCommand();
                }
            }
            long before = memory.residentBytes();
            keyspace.beginCompaction(false);
            while (keyspace.isCompacting()) {
                keyspace.compact();
            }
            while (memory.needsPurge()) {
                memory.purge();
            }
            assertThat(memory.residentBytes()).isLessThan(before / 2);
            for (int i = 0; i < keys; i += 5) {
                StoredKey key = Objects.requireNonNull(database.find(RandomChanges.ascii("key:" + i)));
                assertThat(key.string().length()).isEqualTo(100 + i % 50);
                assertThat(key.expireAtMillis()).isEqualTo(i % 3 - 1);
                keyspace.endCommand();
            }
        }
    }

    @Test
    void clear_returns_the_key_count_of_all_databases() {
        try (Memory memory = CheckedMemory.reserve()) {
            Keyspace keyspace = new Keyspace(memory, new KeyHash(1, 2), new SplittableRandom(1), 4);
            byte[] key = {1};
            keyspace.database(0).strings().set(key, key, StoredKey.NO_EXPIRY);
            keyspace.database(2).strings().set(key, key, StoredKey.NO_EXPIRY);

            assertThat(keyspace.size()).isEqualTo(2);
            assertThat(keyspace.clear()).isEqualTo(2);
            assertThat(keyspace.size()).isZero();
        }
    }
}
