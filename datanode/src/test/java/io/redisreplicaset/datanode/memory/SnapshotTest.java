package io.redisreplicaset.datanode.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.testing.TestSeed;
import java.lang.foreign.MemorySegment;
import org.junit.jupiter.api.Test;

final class SnapshotTest {
    private static final long BUDGET = 64 << 20;

    private final long seed = TestSeed.next();

    @Test
    void snapshots_are_point_in_time_under_concurrent_writes() throws Exception {
        try (Memory memory = Memory.reserve(Memory.DEFAULT_CAPACITY)) {
            SnapshotScenario scenario = new SnapshotScenario(memory, 3_000, seed);
            scenario.run(30);
            assertThat(scenario.changedMeanwhile).as("seed %s", seed).isPositive();
        } catch (AssertionError e) {
            throw new AssertionError("seed " + seed, e);
        }
    }

    @Test
    void the_snapshot_test_workload_declares_every_memory_range_before_writing_to_it() throws Exception {
        try (Memory memory = CheckedMemory.reserve()) {
            new SnapshotScenario(memory, 1_000, seed).run(10);
        }
    }

    @Test
    void a_snapshot_read_never_mixes_old_and_new_bytes_of_a_block() throws Exception {
        try (Memory memory = Memory.reserve(Memory.DEFAULT_CAPACITY)) {
            new RaceScenario(memory).run(300);
        }
    }

    @Test
    void a_snapshot_reads_the_old_value_of_an_integer_that_spans_a_modified_and_an_unmodified_block() {
        try (Memory memory = Memory.reserve(Memory.DEFAULT_CAPACITY)) {
            long at = memory.at(memory.allocate(3 * 4096)) + 4096;
            memory.putLong(at - 3, 0x0807060504030201L);
            SnapshotView view = memory.beginSnapshot(BUDGET);
            memory.willWrite(at, 4);
            memory.putInt(at, 0);

            assertThat(view.getLong(at - 3)).isEqualTo(0x0807060504030201L);
            assertThat(view.getInt(at - 3)).isEqualTo(0x04030201);
            assertThat(view.getInt(at - 1)).isEqualTo(0x06050403);
            assertThat(view.getShort(at - 1)).isEqualTo((short) 0x0403);
            assertThat(view.getByte(at)).isEqualTo((byte) 4);
        }
    }

    @Test
    void reading_an_ended_snapshot_throws() {
        try (Memory memory = Memory.reserve(Memory.DEFAULT_CAPACITY)) {
            SnapshotView view = memory.beginSnapshot(BUDGET);
            memory.endSnapshot();
            assertThatThrownBy(() -> view.getLong(Memory.ROOTS)).isInstanceOf(SnapshotEndedException.class);

            memory.beginSnapshot(BUDGET);
            assertThatThrownBy(() -> view.getLong(Memory.ROOTS)).isInstanceOf(SnapshotEndedException.class);
        }
    }

    @Test
    void a_snapshot_is_aborted_when_its_retained_memory_exceeds_the_budget() {
        try (Memory memory = Memory.reserve(Memory.DEFAULT_CAPACITY)) {
            int first = memory.allocate(30 << 20);
            int second = memory.allocate(40 << 20);
            memory.beginSnapshot(BUDGET);
            memory.free(first);
            assertThat(memory.heldBySnapshot()).isEqualTo(30 << 20);
            assertThat(memory.hasSnapshot()).isTrue();

            memory.free(second);
            assertThat(memory.hasSnapshot()).isFalse();
            assertThat(memory.ranOutOfBudget()).isTrue();
        }
    }

    @Test
    void an_expendable_snapshot_does_not_change_whether_the_next_one_is_a_retry() {
        try (Memory memory = Memory.reserve(Memory.DEFAULT_CAPACITY)) {
            memory.beginExpendableSnapshot(BUDGET);
            memory.abortSnapshot();
            memory.beginSnapshot(BUDGET);
            assertThat(memory.isSnapshotRetry()).isFalse();

            memory.abortSnapshot();
            memory.beginExpendableSnapshot(BUDGET);
            memory.endSnapshot();
            memory.beginSnapshot(BUDGET);
            assertThat(memory.isSnapshotRetry()).isTrue();
        }
    }

    @Test
    void an_allocation_aborts_the_snapshot_when_memory_is_full() {
        try (Memory memory = new Memory(new AddressSpace(16 << 20, Reservation::of))) {
            int old = memory.allocate(10 << 20);
            memory.beginSnapshot(BUDGET);
            memory.free(old);
            memory.allocate(10 << 20);
            assertThat(memory.ranOutOfBudget()).isTrue();
        }
    }

    @Test
    void new_allocations_use_no_copy_on_write_memory() {
        try (Memory memory = Memory.reserve(Memory.DEFAULT_CAPACITY)) {
            for (int i = 0; i < 10_000; i++) {
                memory.allocate(100);
            }
            memory.beginSnapshot(BUDGET);
            for (int i = 0; i < 100_000; i++) {
                int piece = memory.allocate(100 + i % 100);
                memory.willWrite(memory.at(piece), 100);
                if (i % 3 == 0) {
                    memory.free(piece);
                }
            }
            assertThat(memory.heldBySnapshot()).isZero();
        }
    }

    /// ARM may load the current snapshot number before the block's directory entry. The directory below holds the
    /// values that a view sees if the main thread starts the next snapshot between those two loads.
    @Test
    void an_old_snapshot_throws_when_reading_a_block_that_belongs_to_a_newer_snapshot() {
        MemorySegment directory = MemorySegment.ofArray(new long[] {7, 8L << 32 | 2, 0});
        SnapshotView view =
                new SnapshotView(MemorySegment.ofArray(new byte[3 * CopyOnWriteBlocks.SIZE]), directory, 7, 3);

        assertThatThrownBy(() -> view.getByte(CopyOnWriteBlocks.SIZE)).isInstanceOf(SnapshotEndedException.class);
    }
}
