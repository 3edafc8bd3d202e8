package io.redisreplicaset.datanode.structure;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.memory.SnapshotView;
import io.redisreplicaset.testing.TestSeed;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class LinearHashTableTest {
    private final long seed = TestSeed.next();
    private final SplittableRandom random = new SplittableRandom(seed);
    private final KeyHash hashing = new KeyHash(seed, 1);

    private Memory memory = Memory.reserve(Memory.DEFAULT_CAPACITY);
    private LinearHashTable table = newTable();
    private final Map<Integer, Integer> expected = new HashMap<>();

    @AfterEach
    void close() {
        memory.close();
    }

    private void use(Memories memories) {
        memory.close();
        memory = memories.reserve();
        table = newTable();
    }

    private LinearHashTable newTable() {
        return new LinearHashTable(memory, hashing, new NumberedRecords(), LinearHashTable.create(memory));
    }

    private long find(int number) {
        byte[] key = NumberedRecords.key(number);
        return table.find(table.hash(key, 0, key.length), key, 0, key.length);
    }

    private void add(int number) {
        if (!expected.containsKey(number)) {
            byte[] key = NumberedRecords.key(number);
            int record = NumberedRecords.write(memory, number);
            table.add(table.hash(key, 0, key.length), record);
            expected.put(number, record);
        }
        memory.endCommand();
    }

    private void remove(int number) {
        Integer record = expected.remove(number);
        if (record != null) {
            byte[] key = NumberedRecords.key(number);
            table.remove(table.hash(key, 0, key.length), find(number));
            memory.free(record);
        }
        memory.endCommand();
    }

    private void compact() {
        if (memory.beginCompaction(false)) {
            int next = 0;
            do {
                next = table.compact(next, 10, record -> {
                    if (!memory.isSparse(record)) {
                        return record;
                    }
                    int moved = memory.move(record);
                    expected.put(NumberedRecords.number(memory, moved), moved);
                    return moved;
                });
                memory.endCommand();
            } while (next != 0);
            table.compactRoot();
            memory.endCompaction();
            memory.endCommand();
        }
    }

    private void check(int numbers) {
        assertThat(table.size()).as("seed %s", seed).isEqualTo(expected.size());
        for (int number = 0; number < numbers; number++) {
            long slot = find(number);
            int record = slot == 0 ? 0 : table.record(slot);
            if (record != expected.getOrDefault(number, 0)) {
                throw new AssertionError("key " + number + " leads to " + record + ", seed " + seed);
            }
        }
        Set<Integer> iterated = new HashSet<>();
        TableIterator iterator = new TableIterator(memory, table.root());
        for (int record = iterator.next(); record != 0; record = iterator.next()) {
            iterated.add(record);
        }
        assertThat(iterated).as("seed %s", seed).isEqualTo(new HashSet<>(expected.values()));
    }

    @ParameterizedTest
    @EnumSource
    void matches_a_reference_map_under_random_operations(Memories memories) {
        use(memories);
        int numbers = 4_000;
        for (int i = 1; i <= 60_000; i++) {
            boolean grows = i / 15_000 % 2 == 0;
            if (random.nextInt(100) < (grows ? 75 : 20)) {
                add(random.nextInt(numbers));
            } else {
                remove(random.nextInt(numbers));
            }
            if (i % 10_000 == 0) {
                compact();
                check(numbers);
            }
        }
        assertThat(table.buckets()).as("seed %s", seed).isLessThan(numbers / 4 + 8);
        while (!table.freeIncrementally(10, memory::free)) {
            memory.endCommand();
        }
        assertThat(memory.usedBytes()).as("seed %s", seed).isZero();
    }

    @Test
    void reserve_presizes_the_table_incrementally() {
        add(1);
        int slices = 1;
        while (!table.reserve(10_000, 100)) {
            memory.endCommand();
            slices++;
        }
        assertThat(slices).isEqualTo(13);
        int buckets = table.buckets();
        for (int number = 0; number < 10_000; number++) {
            add(number);
        }
        assertThat(table.buckets()).isEqualTo(buckets);
        assertThat(table.size()).isEqualTo(10_000);
        assertThat(find(1)).isNotZero();
        assertThat(find(9_999)).isNotZero();
    }

    @Test
    void a_snapshot_is_unaffected_by_later_removals() {
        for (int number = 0; number < 3_000; number++) {
            add(number);
        }
        SnapshotView view = memory.beginSnapshot(1 << 30);
        for (int number = 0; number < 3_000; number++) {
            remove(number);
            add(number + 3_000);
        }

        Set<Integer> iterated = new HashSet<>();
        TableIterator iterator = new TableIterator(view, table.root());
        for (int record = iterator.next(); record != 0; record = iterator.next()) {
            iterated.add(NumberedRecords.number(view, record));
        }
        assertThat(iterator.size()).isEqualTo(3_000);
        assertThat(iterated).hasSize(3_000).allMatch(number -> number < 3_000);
    }

    @Test
    void random_sampling_is_uniform() {
        for (int number = 0; number < 100; number++) {
            add(number);
        }
        int draws = 100_000;
        Map<Integer, Integer> times = new HashMap<>();
        for (int i = 0; i < draws; i++) {
            times.merge(table.random(random), 1, Integer::sum);
        }
        assertThat(times).as("seed %s", seed).hasSize(100);
        assertThat(times.values()).as("seed %s", seed).allMatch(count -> count > 750 && count < 1250);

        for (int number = 0; number < 100; number++) {
            remove(number);
        }
        assertThat(table.random(random)).isZero();
    }

    // --- SCAN ---

    private int scanAll(Map<Integer, Integer> met, Runnable between) {
        long cursor = 0;
        int steps = 0;
        do {
            cursor = table.scan(cursor, record -> met.merge(NumberedRecords.number(memory, record), 1, Integer::sum));
            between.run();
            assertThat(++steps).as("seed %s", seed).isLessThan(1_000_000);
        } while (cursor != 0);
        return steps;
    }

    @Test
    void a_scan_of_an_unchanged_table_returns_each_key_once() {
        for (int number = 0; number < 1_000; number++) {
            add(number);
        }
        Map<Integer, Integer> met = new HashMap<>();
        int steps = scanAll(met, () -> {});

        assertThat(met).hasSize(1_000);
        assertThat(met.values()).containsOnly(1);
        assertThat(steps).isEqualTo(Integer.highestOneBit(table.buckets()));
    }

    @RepeatedTest(30)
    void a_scan_returns_every_stable_key_while_the_table_resizes() {
        int stayers = random.nextInt(1, 300);
        for (int number = 0; number < stayers; number++) {
            add(number);
        }
        for (int i = random.nextInt(3_000); i > 0; i--) {
            add(stayers + i);
        }
        Map<Integer, Integer> met = new HashMap<>();
        scanAll(met, () -> {
            boolean grows = random.nextBoolean();
            for (int i = random.nextInt(150); i > 0; i--) {
                int number = stayers + random.nextInt(6_000);
                if (grows) {
                    add(number);
                } else {
                    remove(number);
                }
            }
        });
        for (int number = 0; number < stayers; number++) {
            assertThat(met).as("seed %s", seed).containsKey(number);
        }
    }

    @Test
    void a_scan_terminates_whatever_cursor_it_starts_from() {
        for (int number = 0; number < 100; number++) {
            add(number);
        }
        for (long cursor : new long[] {-1, 1, Long.MAX_VALUE, Long.MIN_VALUE, random.nextLong()}) {
            long at = cursor;
            int steps = 0;
            do {
                at = table.scan(at, record -> {});
                assertThat(++steps).as("from cursor %s", cursor).isLessThan(1_000);
            } while (at != 0);
        }
    }
}
