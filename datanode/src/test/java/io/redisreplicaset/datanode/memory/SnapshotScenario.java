package io.redisreplicaset.datanode.memory;

import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/// Takes consecutive snapshots while the main thread modifies numbered allocations at full speed. Each snapshot must
/// show exactly the state at its start. An allocation's content is derived from its number and version, and the main
/// thread tracks the versions on the Java heap.
///
/// ```
///     roots:       reference of the index
///     index:       a reference for each number, 0 if it has no allocation
///     allocation:  number, version, length, bytes
/// ```
final class SnapshotScenario {
    private static final int HEADER = 12;
    private static final int CHANGES_PER_ITERATION = 50;
    private static final long USUAL_BUDGET = 1L << 30;
    private static final long SMALL_BUDGET = 1L << 20;

    private final Memory memory;
    private final SplittableRandom random;
    private final int[] versions;
    private final long index;
    private final byte[] bytes = new byte[1 << 18];
    private int present;

    int compared;
    int changedMeanwhile;
    int endedEarly;
    int ranOutOfBudget;

    SnapshotScenario(Memory memory, int pieces, long seed) {
        this.memory = memory;
        this.random = new SplittableRandom(seed);
        this.versions = new int[pieces];
        int reference = memory.allocate(4L * pieces);
        this.index = memory.at(reference);
        memory.fill(index, 4L * pieces, (byte) 0);
        memory.willWrite(Memory.ROOTS, 4);
        memory.putInt(Memory.ROOTS, reference);
        memory.endCommand();
    }

    // --- content of an allocation ---

    private static long mix(long seed) {
        long z = (seed ^ seed >>> 30) * 0xBF58476D1CE4E5B9L;
        z = (z ^ z >>> 27) * 0x94D049BB133111EBL;
        return z ^ z >>> 31;
    }

    /// Four versions in a row have the same length, so that some changes happen in place.
    private static int lengthOf(int number, int version) {
        int mixed = (int) (mix(number * 0x100000001L + version / 4) >>> 33);
        return switch (mixed & 1023) {
            case 0 -> 40_000 + mixed % 100_000; // a run of spans
            case 1, 2, 3 -> 5_000 + mixed % 5_000; // some blocks
            default -> mixed % 300;
        };
    }

    private static int fill(byte[] bytes, int number, int version) {
        int length = lengthOf(number, version);
        long word = mix(number * 0x100000001L + version);
        for (int i = 0; i < length; i++) {
            if (i % 8 == 0) {
                word = word * 6364136223846793005L + 1442695040888963407L;
            }
            bytes[i] = (byte) (word >>> (i % 8 * 8));
        }
        return length;
    }

    // --- main thread ---

    private void change(boolean grows) {
        int number = random.nextInt(versions.length);
        long slot = index + 4L * number;
        int piece = memory.getInt(slot);
        if (random.nextInt(100) >= (grows ? 90 : 20)) {
            if (piece != 0) {
                put(slot, 0);
                memory.free(piece);
                versions[number] = -versions[number];
                present--;
            }
            return;
        }
        int version = Math.abs(versions[number]) + 1;
        int length = fill(bytes, number, version);
        if (piece == 0) {
            present++;
        }
        if (piece == 0 || memory.sizeOf(piece) < HEADER + length || random.nextInt(4) == 0) {
            int added = memory.allocate(HEADER + length);
            put(slot, added);
            if (piece != 0) {
                memory.free(piece);
            }
            piece = added;
        } else {
            memory.willWrite(memory.at(piece), HEADER + length);
        }
        long at = memory.at(piece);
        memory.putInt(at, number);
        memory.putInt(at + 4, version);
        memory.putInt(at + 8, length);
        memory.copyIn(bytes, 0, at + HEADER, length);
        versions[number] = version;
    }

    private void put(long slot, int piece) {
        memory.willWrite(slot, 4);
        memory.putInt(slot, piece);
    }

    private void compact() {
        if (memory.beginCompaction(false)) {
            for (int number = 0; number < versions.length; number++) {
                long slot = index + 4L * number;
                int piece = memory.getInt(slot);
                if (piece != 0 && memory.isSparse(piece)) {
                    put(slot, memory.move(piece));
                }
            }
            memory.endCompaction();
        }
    }

    private void iteration(int iteration) {
        boolean grows = iteration * CHANGES_PER_ITERATION / versions.length % 2 == 0;
        for (int i = 0; i < CHANGES_PER_ITERATION; i++) {
            change(grows);
            memory.endCommand();
        }
        if (iteration % 100 == 0) {
            compact();
            memory.endCommand();
        }
    }

    /// Takes and verifies the given number of snapshots.
    void run(int snapshots) throws InterruptedException, ExecutionException {
        int iteration = 0;
        for (; iteration < versions.length / CHANGES_PER_ITERATION; iteration++) {
            iteration(iteration);
        }
        for (int snapshot = 0; snapshot < snapshots; snapshot++) {
            int pause = random.nextInt(20);
            for (int end = iteration + pause; iteration < end; iteration++) {
                iteration(iteration);
            }
            boolean endsEarly = snapshot % 8 == 6;
            SnapshotView view = memory.beginSnapshot(snapshot % 8 == 7 ? SMALL_BUDGET : USUAL_BUDGET);
            int[] instant = versions.clone();
            int expected = present;
            CompletableFuture<Integer> result = CompletableFuture.supplyAsync(() -> compare(view, instant));
            int iterationsLeft = endsEarly ? random.nextInt(20) : Integer.MAX_VALUE;
            while (!result.isDone() && iterationsLeft-- > 0) {
                iteration(iteration++);
                changedMeanwhile += CHANGES_PER_ITERATION;
            }
            if (iterationsLeft <= 0) {
                memory.endSnapshot();
                iteration(iteration++);
            }
            int found = result.get();
            memory.endSnapshot();
            memory.endCommand();
            if (found < 0) {
                if (!endsEarly && !memory.ranOutOfBudget()) {
                    throw new AssertionError("a snapshot ended by itself");
                }
                endedEarly++;
                ranOutOfBudget += memory.ranOutOfBudget() ? 1 : 0;
            } else if (found != expected) {
                throw new AssertionError(found + " pieces, not " + expected);
            } else {
                compared += found;
            }
        }
        if (compare(memory, versions) != present) {
            throw new AssertionError("the live allocations differ");
        }
    }

    // --- snapshot reader ---

    /// @return the number of allocations verified, or -1 if the snapshot ended first
    private static int compare(DataReader reader, int[] versions) {
        byte[] expected = new byte[1 << 18];
        byte[] found = new byte[1 << 18];
        int count = 0;
        try {
            long index = reader.at(reader.getInt(Memory.ROOTS));
            for (int number = 0; number < versions.length; number++) {
                int piece = reader.getInt(index + 4L * number);
                if (piece == 0 != versions[number] <= 0) {
                    throw new AssertionError("piece " + number + " is there: " + (piece != 0));
                }
                if (piece != 0) {
                    compare(reader, reader.at(piece), number, versions[number], expected, found);
                    count++;
                }
            }
            return count;
        } catch (SnapshotEndedException ended) {
            return -1;
        }
    }

    private static void compare(DataReader reader, long at, int number, int version, byte[] expected, byte[] found) {
        int length = fill(expected, number, version);
        long head = reader.getLong(at);
        if (head != (number | (long) version << 32) || reader.getInt(at + 8) != length) {
            throw new AssertionError(
                    "version " + (head >>> 32) + " of piece " + (int) head + ", not " + version + " of " + number);
        }
        if (version % 2 == 0) {
            reader.copyOut(at + HEADER, found, 0, length);
            if (!Arrays.equals(expected, 0, length, found, 0, length)) {
                throw new AssertionError("bytes of piece " + number + " differ");
            }
        } else if (!reader.hasBytes(at + HEADER, expected, 0, length)) {
            throw new AssertionError("words of piece " + number + " differ");
        }
    }
}
