package io.redisreplicaset.datanode.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.testing.TestSeed;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class MemoryTest {
    private static final int SPAN = 64 * 1024;

    private final long seed = TestSeed.next();
    private final SplittableRandom random = new SplittableRandom(seed);
    private Memory memory = Memory.reserve(Memory.DEFAULT_CAPACITY);

    @AfterEach
    void close() {
        memory.close();
    }

    private void reserve(AddressSpace addresses) {
        memory.close();
        memory = new Memory(addresses);
    }

    private void purgeAll() {
        while (memory.needsPurge()) {
            memory.purge();
        }
    }

    /// An allocation filled with the low byte of `number`.
    private record Allocation(int reference, long size, int number) {}

    private Allocation allocate(long size, int number) {
        int reference = memory.allocate(size);
        memory.fill(memory.at(reference), size, (byte) number);
        return new Allocation(reference, size, number);
    }

    private void checkAndFree(Allocation piece) {
        byte[] bytes = new byte[(int) piece.size];
        memory.copyOut(memory.at(piece.reference), bytes, 0, bytes.length);
        for (byte b : bytes) {
            if (b != (byte) piece.number) {
                throw new AssertionError("a piece of " + piece.size + " bytes was changed, seed " + seed);
            }
        }
        memory.free(piece.reference);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 7, 8, 9, 15, 16, 17, 24, 31})
    void byte_comparison_covers_exactly_the_given_range(int length) {
        byte[] stored = new byte[length + 2];
        long at = memory.at(memory.allocate(stored.length)) + 1;
        for (int i = 0; i < stored.length; i++) {
            stored[i] = (byte) i;
            memory.putByte(at - 1 + i, stored[i]);
        }
        for (int changed = 0; changed < stored.length; changed++) {
            byte[] bytes = stored.clone();
            bytes[changed] = -1;

            assertThat(memory.hasBytes(at, bytes, 1, length)).isEqualTo(changed == 0 || changed > length);
        }
    }

    private long randomSize() {
        return switch (random.nextInt(100)) {
            case 0 -> random.nextLong(1, 300_000);
            case 1, 2, 3 -> random.nextLong(1, 40_000);
            default -> random.nextLong(1, 600);
        };
    }

    @ParameterizedTest
    @ValueSource(longs = {32L << 30, 64L << 30})
    void random_allocations_of_all_sizes_keep_their_contents(long capacity) {
        reserve(Memory.addresses(capacity));
        List<Allocation> pieces = new ArrayList<>();
        for (int i = 0; i < 60_000; i++) {
            boolean grows = i / 10_000 % 2 == 0;
            if (pieces.isEmpty() || random.nextInt(100) < (grows ? 80 : 20)) {
                pieces.add(allocate(randomSize(), i));
            } else {
                int chosen = random.nextInt(pieces.size());
                Allocation last = pieces.removeLast();
                checkAndFree(chosen == pieces.size() ? last : pieces.set(chosen, last));
            }
            memory.endCommand();
        }
        long used = pieces.stream()
                .mapToLong(piece -> memory.sizeOf(piece.reference))
                .sum();
        assertThat(memory.usedBytes()).as("seed %s", seed).isEqualTo(used);

        pieces.forEach(this::checkAndFree);
        purgeAll();
        assertThat(memory.usedBytes()).as("seed %s", seed).isZero();
        assertThat(memory.residentBytes()).as("seed %s", seed).isLessThan(200L * SPAN);
    }

    @Test
    void size_class_overhead_is_bounded() {
        for (int size = 16; size < 2_000_000; size += 1 + size / 100) {
            // Size classes from 8 to 32 KiB are coarser, because only a few allocations fit in a span.
            double max = size <= 8192 ? size * 1.125 + 8 : size <= 32768 ? size * 1.5 : size + 4096;
            assertThat(memory.sizeOf(memory.allocate(size))).isBetween((long) size, (long) max);
        }
    }

    @Test
    void a_power_of_two_allocation_is_aligned_to_a_cache_line() {
        for (int round = 0; round < 100; round++) {
            for (int size = 64; size <= 1 << 20; size *= 2) {
                assertThat(memory.at(memory.allocate(size)) % 64)
                        .as("size %s", size)
                        .isZero();
                memory.free(memory.allocate(size + 8)); // leaves a slightly larger free slot
            }
        }
    }

    @Test
    void rejects_double_and_invalid_frees() {
        int small = memory.allocate(100);
        int large = memory.allocate(200_000);
        memory.free(small);

        assertThatThrownBy(() -> memory.free(small)).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> memory.free(small + 1)).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> memory.free(large + (SPAN >> 3))).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> memory.free(0)).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void out_of_bounds_access_throws() {
        assertThatThrownBy(() -> memory.getByte(memory.capacity())).isInstanceOf(IndexOutOfBoundsException.class);
        assertThatThrownBy(() -> memory.putLong(-8, 1)).isInstanceOf(IndexOutOfBoundsException.class);
    }

    @Test
    void access_after_close_throws() {
        memory.close();
        assertThatThrownBy(() -> memory.getByte(Memory.ROOTS)).isInstanceOf(IllegalStateException.class);
        memory = Memory.reserve(SPAN);
    }

    @Test
    void rejects_a_capacity_above_64_gib() {
        assertThatThrownBy(() -> Memory.reserve(Memory.MAX_CAPACITY + 1))
                .isInstanceOf(MemoryRefusedException.class)
                .hasMessageContaining("68719476736");
    }

    @Test
    void reports_out_of_memory_and_recovers_after_memory_is_freed() {
        reserve(new AddressSpace(2 << 20, Reservation::of));
        List<Integer> pieces = new ArrayList<>();
        assertThatThrownBy(() -> {
                    while (true) {
                        pieces.add(memory.allocate(50_000));
                    }
                })
                .isInstanceOf(MemoryRefusedException.class)
                .hasMessageContaining("2097152");
        assertThat(pieces).hasSize(31);

        pieces.forEach(memory::free);
        memory.free(memory.allocate(1_500_000));
    }

    @Test
    void allocations_succeed_if_their_total_size_passed_the_capacity_check() {
        reserve(new AddressSpace(32 << 20, Reservation::of));
        assertThat(memory.prepare(30_000_000)).isFalse();
        assertThat(memory.prepare(5_000_000)).isTrue();
        for (int left = 5_000_000; left > 0; ) {
            int size = (int) Math.min(left, randomSize());
            memory.allocate(size);
            left -= size;
        }
    }

    @Test
    void commits_and_releases_memory_in_whole_64_kib_pages() {
        reserve(new AddressSpace(Memory.DEFAULT_CAPACITY, NoOvercommitReservation::new));
        for (int size = 1 << 10; size <= 1 << 27; size *= 2) {
            memory.free(memory.allocate(size));
            purgeAll();
        }
        assertThat(memory.residentBytes()).isLessThan(100L * SPAN);
    }

    @Test
    void rejects_an_os_page_size_above_64_kib() {
        MappedReservation.requireFitting(SPAN);
        assertThatThrownBy(() -> MappedReservation.requireFitting(2 * SPAN))
                .isInstanceOf(MemoryRefusedException.class)
                .hasMessageContaining("131072");
    }

    @Test
    void stays_usable_after_the_os_refuses_to_commit_more_memory() {
        AtomicReference<NoOvercommitReservation> system = new AtomicReference<>();
        reserve(new AddressSpace(Memory.DEFAULT_CAPACITY, bytes -> {
            system.set(new NoOvercommitReservation(bytes));
            return system.get();
        }));
        int piece = memory.allocate(40 << 20);
        system.get().grantedBytes = 0;

        assertThatThrownBy(() -> memory.allocate(40 << 20)).isInstanceOf(MemoryRefusedException.class);
        assertThat(memory.prepare(40 << 20)).isFalse();
        memory.free(piece);
        memory.allocate(40 << 20);

        system.get().grantedBytes = Long.MAX_VALUE;
        memory.allocate(40 << 20);
    }

    /// Simulates an operating system that commits only the first 64 MiB of data.
    private void reserveOneStep() {
        reserve(new AddressSpace(Memory.DEFAULT_CAPACITY, bytes -> {
            NoOvercommitReservation system = new NoOvercommitReservation(bytes);
            system.grantedBytes = 100 << 20;
            return system;
        }));
    }

    @Test
    void a_snapshot_is_aborted_to_make_room_for_a_write_when_the_os_refuses_more_memory() {
        reserveOneStep();
        int piece = memory.allocate(40 << 20);
        memory.beginSnapshot(1 << 30);
        memory.free(piece);

        assertThat(memory.prepare(15 << 20)).isTrue();
        assertThat(memory.ranOutOfBudget()).isTrue();
    }

    @Test
    void a_small_write_fits_into_fragmented_memory_when_the_os_refuses_more_memory() {
        reserveOneStep();
        List<Integer> pieces = new ArrayList<>();
        for (int i = 0; i < 600; i++) {
            pieces.add(memory.allocate(SPAN));
        }
        for (int i = 0; i < pieces.size(); i += 2) {
            memory.free(pieces.get(i));
        }

        assertThat(memory.prepare(1000)).isTrue();
    }

    @Test
    void separate_instances_are_independent() {
        int here = memory.allocate(100);
        try (Memory other = Memory.reserve(Memory.DEFAULT_CAPACITY)) {
            int there = other.allocate(100);
            memory.putLong(memory.at(here), 1);
            other.putLong(other.at(there), 2);
            assertThat(memory.getLong(memory.at(here))).isEqualTo(1);
        }
    }

    @Test
    void allocation_works_with_the_non_linux_fallback() {
        reserve(new AddressSpace(16 << 20, ArenaReservation::new));
        Set<Integer> references = new HashSet<>();
        for (int i = 0; i < 10_000; i++) {
            assertThat(references.add(memory.allocate(1000))).isTrue();
        }
        references.forEach(memory::free);
        purgeAll();
        assertThat(memory.usedBytes()).isZero();
    }

    @Test
    void freed_memory_is_returned_to_the_os_incrementally() {
        int large = memory.allocate(100 << 20);
        assertThat(memory.residentBytes()).isGreaterThan(100 << 20);
        memory.free(large);

        while (memory.needsPurge()) {
            long before = memory.residentBytes();
            memory.purge();
            assertThat(before - memory.residentBytes()).isBetween(1L, 2L << 20);
        }
        assertThat(memory.residentBytes()).isLessThan(6 << 20);
    }

    /// A system call per command would stall the main thread: 130 ms for the 800 commands of one event-loop
    /// iteration after a snapshot.
    @Test
    void freed_pages_are_not_returned_to_the_os_at_the_end_of_each_command() {
        memory.free(memory.allocate(100 << 20));
        long resident = memory.residentBytes();

        for (int i = 0; i < 800; i++) {
            memory.endCommand();
        }

        assertThat(memory.residentBytes()).isEqualTo(resident);
    }

    @Test
    void a_large_allocation_releases_idle_pages_instead_of_growing_rss() {
        int[] pieces = new int[200];
        Arrays.setAll(pieces, _ -> memory.allocate(8 * SPAN));
        for (int i = 0; i < pieces.length; i += 2) {
            memory.free(pieces[i]);
        }
        long resident = memory.residentBytes();

        memory.allocate(500 * SPAN);

        assertThat(memory.residentBytes()).isLessThanOrEqualTo(resident);
    }

    @Test
    void compaction_releases_sparsely_used_pages() {
        List<Allocation> pieces = new ArrayList<>();
        for (int i = 0; i < 100_000; i++) {
            pieces.add(allocate(100, i));
        }
        List<Allocation> kept = new ArrayList<>();
        for (Allocation piece : pieces) {
            if (random.nextInt(10) == 0) {
                kept.add(piece);
            } else {
                memory.free(piece.reference);
            }
        }
        purgeAll();
        long before = memory.residentBytes();

        while (memory.beginCompaction(false)) {
            kept.replaceAll(piece -> memory.isSparse(piece.reference)
                    ? new Allocation(memory.move(piece.reference), piece.size, piece.number)
                    : piece);
            memory.endCompaction();
        }
        purgeAll();

        long spare = 64L * SPAN;
        assertThat(before).as("seed %s", seed).isGreaterThan(10_000_000);
        assertThat(memory.residentBytes() - spare).as("seed %s", seed).isLessThan(memory.usedBytes() * 5 / 4);
        kept.forEach(this::checkAndFree);
    }

    /// Each size class caches an empty span for its next allocation. Scattered over a small address space, these
    /// spans must not cause a command to be rejected while no data is stored.
    @Test
    void cached_empty_slabs_do_not_cause_a_false_out_of_memory_error() {
        reserve(Memory.addresses(24L << 20));
        List<Integer> between = new ArrayList<>();
        List<Integer> last = new ArrayList<>();
        long before = 0;
        for (long size = 16; size <= SPAN / 2; size++) {
            int piece = memory.allocate(size);
            if (memory.sizeOf(piece) == before) {
                memory.free(piece);
                continue;
            }
            before = memory.sizeOf(piece);
            last.add(piece);
            for (int i = 0; i < 4 && size < SPAN / 2; i++) {
                between.add(memory.allocate(SPAN / 2));
            }
        }
        between.forEach(memory::free);
        last.forEach(memory::free);

        assertThat(memory.usedBytes()).isZero();
        assertThat(memory.takenBytes()).isGreaterThan(5_000_000);
        assertThat(memory.prepare(1000)).isTrue();
    }

    @Test
    void pages_are_prefaulted_ahead_of_a_large_dataset_and_released_with_it() {
        NoOvercommitReservation system = new NoOvercommitReservation(1L << 30);
        reserve(new AddressSpace(1L << 29, _ -> system));
        int[] pieces = new int[(100 << 20) / (SPAN / 2)];

        Arrays.setAll(pieces, _ -> memory.allocate(SPAN / 2));

        assertThat((long) system.prefaulted.nextSetBit(0) * SPAN).isBetween(64L << 20, 66L << 20);
        assertThat((long) system.prefaulted.length() * SPAN).isBetween(104L << 20, 108L << 20);

        Arrays.stream(pieces).forEach(memory::free);
        memory.allocator().releaseEmpty();
        purgeAll();

        assertThat(system.prefaulted.cardinality()).isZero();
    }

    @Test
    void released_pages_between_live_allocations_are_prefaulted_before_reuse() {
        NoOvercommitReservation system = new NoOvercommitReservation(1L << 30);
        reserve(new AddressSpace(1L << 29, _ -> system));
        int[] pieces = new int[(100 << 20) / (SPAN / 2)];
        Arrays.setAll(pieces, _ -> memory.allocate(SPAN / 2));
        for (int piece : pieces) {
            if (memory.at(piece) > 70 << 20 && memory.at(piece) / SPAN % 4 != 0) {
                memory.free(piece);
            }
        }
        memory.allocator().releaseEmpty();
        purgeAll();

        int last = 0;
        for (int i = 0; i < 4 * Spans.SPARE; i++) {
            last = memory.allocate(SPAN / 2);
        }

        assertThat(system.prefaulted.get((int) (memory.at(last) / SPAN))).isTrue();
    }

    @Test
    void a_large_allocation_reuses_resident_free_pages() {
        int higher = memory.allocate(200 * SPAN);
        int lower = memory.allocate(2 * SPAN);
        memory.free(higher);
        memory.free(lower);
        purgeAll();
        long resident = memory.residentBytes();

        memory.allocate(2 * SPAN);

        assertThat(memory.residentBytes()).isEqualTo(resident);
    }

    /// Every address ever used costs span-table and page-table entries: 260 MiB for the whole address space.
    @Test
    void reallocating_large_blocks_keeps_address_space_use_bounded() {
        int[] pieces = new int[3000];
        Arrays.setAll(pieces, _ -> memory.allocate(random.nextLong(33_000, 200_000)));
        long highest = 0;

        for (int i = 0; i < 100_000; i++) {
            int chosen = random.nextInt(pieces.length);
            long size = random.nextLong(33_000, 200_000);
            assertThat(memory.prepare(size + (4 << 20))).isTrue();
            memory.free(pieces[chosen]);
            pieces[chosen] = memory.allocate(size);
            highest = Math.max(highest, memory.at(pieces[chosen]));
        }

        assertThat(highest).as("seed %s", seed).isLessThan(2 * memory.takenBytes());
    }
}
