package io.redisreplicaset.datanode.memory;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Queue;

/// Interleaves a write and a snapshot's read of the same bytes on one thread, so the scheduler has no influence. The
/// second operation runs where mutated code calls [#preempt], or else after the first.
final class ForcedRace {
    private static final byte BEFORE = 1;
    private static final Queue<Runnable> WAITING = new ArrayDeque<>();

    private final Memory memory;
    private final long at;
    private final SnapshotView view;

    ForcedRace(Memory memory) {
        this.memory = memory;
        this.at = memory.at(memory.allocate(CopyOnWriteBlocks.SIZE));
        memory.fill(at, CopyOnWriteBlocks.SIZE, BEFORE);
        this.view = memory.beginSnapshot(Long.MAX_VALUE);
    }

    /// Runs the waiting operation, if any, to its end.
    static void preempt() {
        Runnable other = WAITING.poll();
        if (other != null) {
            other.run();
        }
    }

    void readDuringWrite() {
        interleave(this::write, this::read);
    }

    void writeDuringRead() {
        interleave(this::read, this::write);
    }

    private void interleave(Runnable first, Runnable second) {
        WAITING.add(second);
        first.run();
        preempt();
        memory.endSnapshot();
    }

    private void write() {
        memory.willWrite(at, Long.BYTES);
        memory.putLong(at, -1);
    }

    private void read() {
        byte[] found = new byte[Long.BYTES];
        view.copyOut(at, found, 0, found.length);
        for (byte each : found) {
            if (each != BEFORE) {
                throw new AssertionError("the snapshot reads " + Arrays.toString(found));
            }
        }
    }
}
