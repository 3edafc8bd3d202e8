package io.redisreplicaset.operator.sim;

import io.redisreplicaset.datanode.membership.Effect;
import io.redisreplicaset.datanode.membership.MetaQueue;
import io.redisreplicaset.datanode.membership.NodeMeta;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Disk I/O of a simulated data node: the production [MetaQueue] on a disk that has latency and can fail.
///
/// A write becomes durable some time before the process sees it complete, and the process can be killed in between.
final class DiskSide {
    private static final long SAVE_RETRY = 6 * VirtualTime.SECOND;

    /// How many times longer a snapshot takes than a write of `node.meta`.
    private static final int SNAPSHOT_FACTOR = 200;

    private final Sim sim;
    private final NodeProcess node;
    private final MetaQueue queue = new MetaQueue();
    private final List<Waiting> waiting = new ArrayList<>();

    /// The write in progress. A synchronous write completes it first.
    private Runnable underWay = () -> {};

    /// @param answer receives the disk error, or empty on success
    private record Waiting(long number, Consumer<Optional<String>> answer) {}

    /// A snapshot could not be written.
    static final class SaveFailed extends RuntimeException {
        private static final long serialVersionUID = 1L;

        SaveFailed(IOException refused) {
            super(refused);
        }
    }

    DiskSide(Sim sim, NodeProcess node) {
        this.sim = sim;
        this.node = node;
    }

    private Disk disk() {
        return node.pod().disk();
    }

    private void store(NodeMeta meta) throws IOException {
        disk().requireWritable(sim.time().now());
        disk().write(sim.mutation().written(meta, disk().meta()));
        sim.rules().persisted(node);
    }

    /// @return the disk error, or an empty string on success
    private String tryToStore(NodeMeta meta) {
        try {
            store(meta);
            return "";
        } catch (IOException refused) {
            return String.valueOf(refused.getMessage());
        }
    }

    void write(NodeMeta meta) {
        queue.add(meta);
        begin();
    }

    private void begin() {
        Optional<NodeMeta> next = queue.take(node.now());
        if (next.isEmpty()) {
            return;
        }
        NodeMeta meta = next.get();
        boolean isSlow = disk().isSlow(sim.time().now());
        if (sim.isCalm() && !isSlow) {
            // Completes in the requesting event-loop iteration, which reports its own changes.
            if (queue.ended(tryToStore(meta), node.now())) {
                // In a switchover, only this result makes the master hand off its clients.
                node.carryOut(node.membership().persisted(meta, node.now()).stream()
                        .filter(Effect.HandOffClients.class::isInstance)
                        .toList());
            }
            return;
        }
        Runnable task = () -> {
            String refusal = tryToStore(meta);
            node.runIterationAfter(sim.diskNanos(), () -> ended(meta, refusal));
        };
        underWay = task;
        sim.time().after(isSlow ? sim.slowDiskNanos() : sim.diskNanos(), () -> {
            if (node.isAlive() && task.equals(underWay)) {
                finish();
            }
        });
    }

    private void finish() {
        Runnable task = underWay;
        underWay = () -> {};
        task.run();
    }

    private void ended(NodeMeta meta, String refusal) {
        if (queue.ended(refusal, node.now())) {
            node.carryOut(node.membership().persisted(meta, node.now()));
        }
        begin();
    }

    /// Writes the metadata synchronously at shutdown.
    void writeNow(NodeMeta meta) {
        finish();
        try {
            store(meta);
        } catch (IOException refused) {
            throw new SaveFailed(refused);
        }
        queue.writtenDirectly(meta);
        List<Effect> _ = node.membership().persisted(meta, node.now());
    }

    void saveNow() {
        try {
            disk().requireFreeSpace(sim.time().now());
        } catch (IOException refused) {
            throw new SaveFailed(refused);
        }
        disk().save(node.data().save());
    }

    /// Returns the error that a snapshot would get now, or an empty string.
    String trySave() {
        try {
            disk().requireFreeSpace(sim.time().now());
            return "";
        } catch (IOException refused) {
            return String.valueOf(refused.getMessage());
        }
    }

    /// Executes an [Effect.SaveCopy].
    void saveCopy(long number) {
        Runnable saved = () -> node.membership().copy().saved(number);
        Runnable savedLater = () -> {
            saved.run();
            sim.notifyWatchers(node, "synced");
        };
        if (!sim.settings().persistent() || !sim.mutation().savesFullSyncs()) {
            saved.run();
        } else if (sim.settings().waitsForDisk()) {
            node.log().afterNextBatch(savedLater);
        } else if (sim.settings().memory() == SimSettings.Persistence.LOG) {
            disk().save(node.data().save());
            saved.run();
        } else {
            saveInBackground(savedLater);
        }
    }

    private void saveInBackground(Runnable saved) {
        long nanos = disk().isSlow(sim.time().now()) ? sim.slowDiskNanos() : SNAPSHOT_FACTOR * sim.diskNanos();
        node.runIterationAfter(nanos, () -> {
            if (node.hasStopped()) {
                return;
            }
            try {
                saveNow();
                saved.run();
            } catch (SaveFailed _) {
                node.runIterationAfter(SAVE_RETRY, () -> saveInBackground(saved));
            }
        });
    }

    /// Calls `answer` once all metadata queued so far is durable or has failed to write.
    void whenDurable(Consumer<Optional<String>> answer) {
        waiting.add(new Waiting(queue.newestNumber(), answer));
        completeWaiters();
    }

    void endOfIteration() {
        queue.tick(node.now());
        begin();
        completeWaiters();
    }

    private void completeWaiters() {
        for (Waiting each : List.copyOf(waiting)) {
            boolean isRefused = queue.isRefused(each.number);
            if (isRefused || queue.isOnDisk(each.number)) {
                waiting.remove(each);
                each.answer.accept(isRefused ? Optional.of("DISKERROR " + queue.lastError()) : Optional.empty());
            }
        }
    }

    /// The next deadline on the node's clock, or `Long.MAX_VALUE` if there is none.
    long nextDeadlineNanos() {
        long nanos = queue.idleNanos(node.now());
        return nanos == Long.MAX_VALUE ? nanos : node.now() + nanos;
    }

    boolean canPromise() {
        return queue.canPromise();
    }

    String error() {
        return queue.lastError();
    }
}
