package io.redisreplicaset.operator.sim;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The simulated AOF under durability QuorumFsync, with one batch in flight at a time. A killed process loses data that
/// was not fsynced, as in a power cut, and may not have seen its last fsync complete.
final class LogSide {
    /// An fsync takes at least this long, so that it is often slower than the network.
    private static final long MIN_NANOS = 3 * VirtualTime.MS;

    private record Batch(NodeData.Saved saved, boolean vouches) {}

    private final Sim sim;
    private final NodeProcess node;
    private Optional<Batch> stored = Optional.empty();
    private Optional<String> error = Optional.empty();
    private boolean isWriting;
    private final List<Runnable> waiting = new ArrayList<>();

    LogSide(Sim sim, NodeProcess node) {
        this.sim = sim;
        this.node = node;
    }

    Optional<String> error() {
        return error;
    }

    /// The epoch of the last batch that this process knows to be fsynced, or -1 if there is none.
    long storedEpoch() {
        return stored.map(batch -> batch.saved.end().epoch()).orElse(-1L);
    }

    /// Runs `task` once a batch that begins after this call is fsynced.
    void afterNextBatch(Runnable task) {
        waiting.add(task);
    }

    void endOfIteration() {
        if (!sim.settings().waitsForDisk() || isWriting) {
            return;
        }
        Batch next = new Batch(node.data().save(), node.membership().aofHoldsAllAcks());
        if (stored.filter(next::equals).isEmpty() || !waiting.isEmpty()) {
            List<Runnable> covered = List.copyOf(waiting);
            isWriting = true;
            boolean isSlow = node.pod().disk().isSlow(sim.time().now());
            sim.time().after(MIN_NANOS + (isSlow ? sim.slowDiskNanos() : sim.diskNanos()), () -> write(next, covered));
        }
    }

    private void write(Batch batch, List<Runnable> covered) {
        if (!node.isAlive() || node.hasStopped()) {
            return;
        }
        try {
            node.pod().disk().requireFreeSpace(sim.time().now());
        } catch (IOException refused) {
            error = Optional.ofNullable(refused.getMessage());
            node.runIterationAfter(VirtualTime.SECOND, () -> isWriting = false);
            return;
        }
        node.pod().disk().log(batch.saved, batch.vouches);
        node.runIterationAfter(sim.diskNanos(), () -> {
            isWriting = false;
            stored = Optional.of(batch);
            error = Optional.empty();
            node.carryOut(node.membership()
                    .stored(batch.saved.end().epoch(), batch.saved.end().endOffset()));
            node.upstream().ackSoon();
            waiting.removeAll(covered);
            covered.forEach(Runnable::run);
        });
    }
}
