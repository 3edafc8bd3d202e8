package io.redisreplicaset.datanode.structure;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.memory.SnapshotView;
import io.redisreplicaset.testing.TestSeed;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

final class CountedBTreeTest {
    private static final Comparator<Entry> BY_NUMBER_AND_RECORD =
            Comparator.comparingLong(Entry::number).thenComparingInt(Entry::record);

    private final long seed = TestSeed.next();
    private final SplittableRandom random = new SplittableRandom(seed);
    private Memory memory = Memories.CHECKED.reserve();

    @AfterEach
    void close() {
        memory.close();
    }

    private CountedBTree use(Memories memories, boolean hasWeights) {
        memory.close();
        memory = memories.reserve();
        return new CountedBTree(memory, CountedBTree.create(memory, hasWeights));
    }

    /// Record references can be arbitrary integers here, because the tree never dereferences them.
    private record Entry(long number, int record, int weight) {}

    private static SeekPredicate seekTo(long number, int record) {
        return (otherNumber, other) -> otherNumber != number ? otherNumber < number : other < record;
    }

    /// Returns a predicate that fails if the tree compares against a removed record, which may already be freed.
    private static SeekPredicate seekAmong(Set<Integer> present, Entry entry) {
        SeekPredicate predicate = seekTo(entry.number, entry.record);
        return (number, other) -> {
            if (!present.contains(other)) {
                throw new AssertionError("record " + other + " was removed");
            }
            return predicate.isBefore(number, other);
        };
    }

    private static List<Entry> read(CountedBTree tree) {
        List<Entry> entries = new ArrayList<>();
        long position = 0;
        TreeCursor cursor = tree.at(0);
        for (; !cursor.isAtEnd(); cursor.next()) {
            assertThat(cursor.position()).isEqualTo(position);
            entries.add(new Entry(cursor.number(), cursor.record(), cursor.weight()));
            position += cursor.weight();
        }
        assertThat(tree.size()).isEqualTo(position);
        for (int i = entries.size() - 1; cursor.previous(); i--) {
            assertThat(cursor.record()).isEqualTo(entries.get(i).record);
        }
        assertThat(cursor.position()).isZero();
        return entries;
    }

    private void compact(CountedBTree tree) {
        if (memory.beginCompaction(false)) {
            long next = 0;
            do {
                next = tree.compact(next, 3, record -> record);
                memory.endCommand();
            } while (next != 0);
            tree.compactRoot();
            memory.endCompaction();
            memory.endCommand();
        }
    }

    /// With few distinct numbers, most comparisons tie and are decided by the record.
    @ParameterizedTest
    @CsvSource({"CHECKED, 3", "REAL, 3", "REAL, 1000000000"})
    void ordering_matches_a_reference_sorted_set(Memories memories, int numbers) {
        CountedBTree tree = use(memories, false);
        TreeSet<Entry> expected = new TreeSet<>(BY_NUMBER_AND_RECORD);
        Set<Integer> present = new HashSet<>();
        for (int i = 1; i <= 40_000; i++) {
            int share = i / 10_000 % 2 == 0 ? 80 : 15;
            // Alternate 1,000 random and 1,000 consecutive records, so that whole leaves empty between full ones.
            int record = i / 1_000 % 2 == 0 ? random.nextInt(5_000) : i % 5_000;
            Entry entry = new Entry((long) record * 7919 % numbers - numbers / 2, record, 1);
            SeekPredicate predicate = seekAmong(present, entry);
            if (random.nextInt(100) >= share) {
                if (expected.remove(entry)) {
                    TreeCursor cursor = tree.find(predicate);
                    assertThat(cursor.record()).as("seed %s", seed).isEqualTo(record);
                    cursor.remove();
                    present.remove(record);
                }
            } else if (expected.add(entry)) {
                if (random.nextBoolean()) {
                    tree.add(predicate, entry.number, record, 1);
                } else {
                    tree.find(predicate).insertBefore(entry.number, record, 1);
                }
                present.add(record);
            }
            memory.endCommand();
            if (i % 5_000 == 0) {
                compact(tree);
                assertThat(read(tree)).as("seed %s", seed).isEqualTo(new ArrayList<>(expected));
                int rank = 0;
                for (Entry there : expected) {
                    if (tree.rank(seekTo(there.number, there.record)) != rank++) {
                        throw new AssertionError("rank " + rank + " of " + there + ", seed " + seed);
                    }
                }
            }
        }
        while (!tree.freeIncrementally(100, record -> {})) {
            memory.endCommand();
        }
        assertThat(memory.usedBytes()).as("seed %s", seed).isZero();
    }

    @ParameterizedTest
    @EnumSource
    void positions_match_a_reference_list(Memories memories) {
        CountedBTree tree = use(memories, true);
        List<Entry> expected = new ArrayList<>();
        for (int i = 1; i <= 20_000; i++) {
            Entry entry = new Entry(0, i, random.nextInt(1, 100));
            int index = random.nextInt(expected.size() + 1);
            long position =
                    expected.subList(0, index).stream().mapToLong(Entry::weight).sum();
            // Any position within an entry's weight must resolve to that entry.
            int inside = index < expected.size() ? random.nextInt(expected.get(index).weight) : 0;
            TreeCursor cursor = tree.at(position + inside);
            assertThat(cursor.position()).as("seed %s", seed).isEqualTo(position);
            boolean grows = i / 4_000 % 2 == 0;
            if (index == expected.size() || random.nextInt(100) < (grows ? 55 : 25)) {
                if (index < expected.size() && random.nextBoolean()) {
                    cursor.insertAfter(0, i, entry.weight);
                    assertThat(cursor.record()).as("seed %s", seed).isEqualTo(expected.get(index).record);
                    expected.add(index + 1, entry);
                } else {
                    cursor.insertBefore(0, i, entry.weight);
                    expected.add(index, entry);
                }
            } else if (random.nextInt(3) == 0) {
                cursor.replace(0, i, entry.weight);
                expected.set(index, entry);
            } else {
                cursor.remove();
                expected.remove(index);
                assertThat(cursor.isAtEnd() ? 0 : cursor.record())
                        .as("seed %s", seed)
                        .isEqualTo(index < expected.size() ? expected.get(index).record : 0);
            }
            memory.endCommand();
            if (i % 1_000 == 0) {
                compact(tree);
                assertThat(read(tree)).as("seed %s", seed).isEqualTo(expected);
            }
        }
    }

    @Test
    void removing_a_range_keeps_records_that_lie_only_partly_inside_the_range() {
        CountedBTree tree = use(Memories.CHECKED, true);
        for (int i = 1; i <= 1_000; i++) {
            tree.at(tree.size()).insertBefore(0, i, 10);
        }
        List<Integer> freed = new ArrayList<>();
        assertThat(tree.removeRun(15, 9_985, freed::add)).isEqualTo(9_960);
        assertThat(freed).hasSize(996).startsWith(3).endsWith(998);
        assertThat(read(tree)).extracting(Entry::record).containsExactly(1, 2, 999, 1_000);
    }

    @Test
    void a_cursor_stays_valid_across_inserts_and_removals() {
        CountedBTree tree = use(Memories.CHECKED, false);
        for (int i = 0; i < 3_000; i++) {
            tree.at(i).insertBefore(0, i + 1, 1);
        }
        TreeCursor cursor = tree.at(0);
        while (!cursor.isAtEnd()) {
            if (cursor.record() % 3 == 0) {
                cursor.remove();
            } else {
                if (cursor.record() % 3 == 1) {
                    cursor.insertBefore(0, -cursor.record(), 1);
                }
                cursor.next();
            }
        }
        assertThat(read(tree))
                .extracting(Entry::record)
                .startsWith(-1, 1, 2, -4, 4, 5)
                .hasSize(3_000);
    }

    @Test
    void a_snapshot_is_unaffected_by_later_removals() {
        CountedBTree tree = use(Memories.REAL, false);
        for (int i = 1; i <= 5_000; i++) {
            tree.add(seekTo(i, i), i, i, 1);
        }
        SnapshotView view = memory.beginSnapshot(1 << 30);
        tree.removeRun(100, 4_900, record -> {});
        tree.add(seekTo(0, 7), 0, 7, 1);

        TreeIterator treeIterator = CountedBTree.iterator(view, tree.root());
        assertThat(treeIterator.size()).isEqualTo(5_000);
        for (int i = 1; i <= 5_000; i++) {
            assertThat(treeIterator.next()).isTrue();
            assertThat(treeIterator.record()).isEqualTo(i);
        }
        assertThat(treeIterator.next()).isFalse();
    }
}
