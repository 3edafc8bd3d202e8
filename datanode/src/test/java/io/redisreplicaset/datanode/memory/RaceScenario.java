package io.redisreplicaset.datanode.memory;

import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/// Isolates the race between the main thread and a snapshot reader. The main thread writes the round number across a
/// few blocks in random order, while the reader reads them in another order. The reader must see only the previous
/// round's number.
@SuppressWarnings("ThreadPriorityCheck") // both threads may share one CPU
final class RaceScenario {
    private static final int BLOCKS = 64;
    private static final int STEP = 512;

    private final Memory memory;
    private final long start;
    private volatile int begun;
    private volatile int done;
    private volatile SnapshotView view;

    RaceScenario(Memory memory) {
        this.memory = memory;
        this.start = memory.at(memory.allocate(BLOCKS * CopyOnWriteBlocks.SIZE));
        memory.fill(start, BLOCKS * CopyOnWriteBlocks.SIZE, (byte) 0);
        this.view = memory.beginSnapshot(Long.MAX_VALUE);
        memory.endSnapshot();
    }

    void run(int rounds) throws InterruptedException, ExecutionException {
        CompletableFuture<Void> reader = CompletableFuture.runAsync(() -> read(rounds));
        SplittableRandom random = new SplittableRandom(1);
        int[] order = new int[BLOCKS];
        for (int round = 1; round <= rounds; round++) {
            for (int i = 0; i < BLOCKS; i++) {
                int j = random.nextInt(i + 1);
                order[i] = order[j];
                order[j] = i;
            }
            view = memory.beginSnapshot(Long.MAX_VALUE);
            begun = round;
            // On a shared CPU, the reader would otherwise start only after all the writes.
            Thread.yield();
            for (int block : order) {
                for (int i = 0; i < CopyOnWriteBlocks.SIZE; i += STEP) {
                    long at = start + (long) block * CopyOnWriteBlocks.SIZE + i;
                    memory.willWrite(at, 8);
                    memory.putLong(at, round);
                }
            }
            while (done != round && !reader.isDone()) {
                Thread.yield();
            }
            memory.endSnapshot();
            memory.endCommand();
            if (reader.isDone()) {
                break;
            }
        }
        reader.get();
    }

    private void read(int rounds) {
        SplittableRandom random = new SplittableRandom(2);
        byte[] block = new byte[CopyOnWriteBlocks.SIZE];
        for (int round = 1; round <= rounds; round++) {
            while (begun != round) {
                Thread.yield();
            }
            int first = random.nextInt(BLOCKS);
            for (int i = 0; i < BLOCKS; i++) {
                long at = start + (long) ((first + i) % BLOCKS) * CopyOnWriteBlocks.SIZE;
                check(view.getLong(at + STEP), round);
                view.copyOut(at, block, 0, block.length);
                for (int j = 0; j < block.length; j += STEP) {
                    check(LittleEndian.getLong(block, j), round);
                }
            }
            done = round;
        }
    }

    private static void check(long found, int round) {
        if (found != round - 1) {
            throw new AssertionError("round " + round + " reads " + found);
        }
    }
}
