package io.redisreplicaset.datanode.structure;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.memory.SnapshotView;
import io.redisreplicaset.testing.TestSeed;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class DatabasesTest {
    private final long seed = TestSeed.next();
    private final SplittableRandom random = new SplittableRandom(seed);
    private Memory memory = Memories.CHECKED.reserve();
    private Databases databases = newDatabases();

    private Databases newDatabases() {
        Databases begun = new Databases(memory, new KeyHash(1, 2), new NumberedRecords(), 16);
        begun.activate();
        return begun;
    }

    @BeforeEach
    void endCommand() {
        memory.endCommand();
    }

    @AfterEach
    void close() {
        memory.close();
    }

    private int add(int database, int number) {
        byte[] key = NumberedRecords.key(number);
        int record = NumberedRecords.write(memory, number);
        LinearHashTable table = databases.table(database);
        table.add(table.hash(key, 0, key.length), record);
        memory.endCommand();
        return record;
    }

    @Test
    void swapping_databases_does_not_affect_a_running_snapshot() {
        int record = add(3, 7);
        SnapshotView view = memory.beginSnapshot(1 << 30);
        databases.swap(3, 5);
        memory.endCommand();

        assertThat(Databases.iterator(memory, 5).next()).isEqualTo(record);
        assertThat(databases.table(5).size()).isEqualTo(1);
        assertThat(databases.table(3).size()).isZero();
        assertThat(Databases.count(view)).isEqualTo(16);
        assertThat(Databases.iterator(view, 3).next()).isEqualTo(record);
        assertThat(Databases.iterator(view, 5).next()).isZero();
    }

    @Test
    void a_flush_empties_the_database_immediately_and_frees_it_incrementally() {
        long before = memory.usedBytes();
        for (int number = 0; number < 1_000; number++) {
            databases.expiring(0).add(add(0, number));
            memory.endCommand();
        }
        Databases.Contents emptied = databases.empty(0);
        assertThat(databases.table(0).size()).isZero();

        int slices = 1;
        while (!emptied.table().freeIncrementally(10, memory::free)) {
            memory.endCommand();
            slices++;
        }
        emptied.freeIndexes();
        assertThat(slices).isGreaterThan(10);
        assertThat(memory.usedBytes()).isEqualTo(before);
    }

    @Test
    void activating_loaded_databases_replaces_the_old_ones_without_affecting_a_snapshot() {
        int old = add(3, 7);
        SnapshotView view = memory.beginSnapshot(1 << 30);
        Databases before = databases;
        databases = new Databases(memory, new KeyHash(1, 2), new NumberedRecords(), 16);
        int loaded = add(3, 8);
        assertThat(Databases.iterator(memory, 3).next()).isEqualTo(old);

        databases.activate();
        memory.endCommand();

        assertThat(Databases.iterator(memory, 3).next()).isEqualTo(loaded);
        assertThat(Databases.iterator(view, 3).next()).isEqualTo(old);
        assertThat(before.discard()).hasSize(16);
    }

    @ParameterizedTest
    @EnumSource
    void each_volatile_record_stores_its_expiry_index_position(Memories memories) {
        memory.close();
        memory = memories.reserve();
        databases = newDatabases();
        SamplingIndex expiryIndex = databases.expiring(0);
        List<Integer> records = new ArrayList<>();
        for (int i = 0; i < 20_000; i++) {
            if (i % 5_000 == 1_000) {
                memory.beginSnapshot(1 << 30);
            } else if (i % 5_000 == 3_000) {
                memory.endSnapshot();
            }
            if (records.isEmpty() || random.nextInt(100) < (i / 5_000 % 2 == 0 ? 80 : 35)) {
                int record = NumberedRecords.write(memory, i);
                NumberedRecords.position(memory, record, expiryIndex.add(record));
                records.add(record);
            } else {
                int record = records.remove(/* index */ random.nextInt(records.size()));
                int position = NumberedRecords.position(memory, record);
                note(expiryIndex.remove(position), position);
                memory.free(record);
            }
            int passed = random.nextInt(expiryIndex.end() + 1);
            if (passed < expiryIndex.end()) {
                note(expiryIndex.fill(passed), passed);
            }
            memory.endCommand();
            if (i % 1_000 == 0 && memory.beginCompaction(false)) {
                expiryIndex.compact();
                memory.endCompaction();
                memory.endCommand();
            }
        }

        assertThat(expiryIndex.size()).as("seed %s", seed).isEqualTo(records.size());
        for (int record : records) {
            assertThat(expiryIndex.at(NumberedRecords.position(memory, record)))
                    .as("seed %s", seed)
                    .isEqualTo(record);
        }
    }

    private void note(int moved, int position) {
        if (moved != 0) {
            NumberedRecords.position(memory, moved, position);
        }
    }
}
