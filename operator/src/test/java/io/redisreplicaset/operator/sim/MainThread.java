package io.redisreplicaset.operator.sim;

import io.redisreplicaset.operator.topology.model.Activity;
import io.redisreplicaset.operator.topology.model.Activity.Work;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.Set;

/// Long commands and stalls of one process. Heartbeats and the status are answered during both. Clients and
/// replication wait for a long command; only the replication stream waits for a stall.
final class MainThread {
    static final long ENDLESS = 3_600 * VirtualTime.SECOND;

    private static final long REPORTED_AFTER_MILLIS = 100;
    private static final Set<String> REFUSED_IN_A_SCRIPT = Set.of("PROMOTE", "FOLLOW", "PAUSE");

    private final Sim sim;
    private final NodeProcess node;
    private final Deque<Runnable> waiting = new ArrayDeque<>();
    private final Deque<Runnable> unapplied = new ArrayDeque<>();
    private Work work = Work.NONE;
    private int commands;
    private long busySince;
    private boolean isStalled;
    private long unappliedSince;

    MainThread(Sim sim, NodeProcess node) {
        this.sim = sim;
        this.node = node;
    }

    boolean isOccupied() {
        return work != Work.NONE;
    }

    Activity activity() {
        long busyMillis = isOccupied() ? (node.now() - busySince) / VirtualTime.MS : 0;
        if (busyMillis >= REPORTED_AFTER_MILLIS) {
            return Activity.busy(work, busyMillis);
        }
        return unapplied.isEmpty() || !node.upstream().isUp()
                ? Activity.IDLE
                : new Activity(Activity.Work.NONE, 0, (node.now() - unappliedSince) / VirtualTime.MS, "");
    }

    // ------------------------------------------------------------------ long commands

    /// Begins a command that takes `nanos`, unless one is running.
    void occupy(Work kind, long nanos) {
        if (isOccupied() || node.hasStopped()) {
            return;
        }
        work = kind;
        busySince = node.now();
        int command = ++commands;
        node.addTrace("BUSY", kind, nanos / VirtualTime.MS, "ms");
        long limit = kind == Work.KILLABLE_SCRIPT ? sim.settings().busyMillis() * VirtualTime.MS : nanos;
        node.runIterationAfter(REPORTED_AFTER_MILLIS * VirtualTime.MS, () -> sim.notifyWatchers(node, "busy"));
        node.runIterationAfter(Math.min(nanos, limit), () -> {
            if (command == commands) {
                finish();
            }
        });
    }

    /// Ends the long command and runs the tasks queued behind it.
    void finish() {
        if (isOccupied()) {
            work = Work.NONE;
            node.addTrace("idle");
            sim.notifyWatchers(node, "busy");
            while (!waiting.isEmpty()) {
                waiting.removeFirst().run();
            }
        }
    }

    /// Kills a script that has not written. Called on FENCE and on SIGTERM.
    void killScript() {
        if (work == Work.KILLABLE_SCRIPT) {
            finish();
        }
    }

    /// Handles a heartbeat reply from the master of `epoch`. If that is a later master, a writing script is ended,
    /// because its writes will be discarded anyway.
    void heardMaster(long epoch) {
        if (work == Work.WRITING_SCRIPT && epoch > node.data().end().epoch()) {
            finish();
        }
    }

    /// Runs `task` in an event-loop iteration, after any long command has finished.
    void run(Runnable task) {
        node.runIteration(() -> {
            if (isOccupied()) {
                waiting.addLast(task);
            } else {
                task.run();
            }
        });
    }

    Optional<String> refusalOf(String subcommand) {
        boolean isRefused = switch (work) {
            case NONE, KILLABLE_SCRIPT -> false;
            case WRITING_SCRIPT, ROLLBACK, UNREPORTED_SCRIPT -> REFUSED_IN_A_SCRIPT.contains(subcommand);
            case COMMAND -> true;
        };
        return isRefused ? Optional.of("BUSY") : Optional.empty();
    }

    // ------------------------------------------------------------------ stalls

    void stall() {
        isStalled = true;
        node.addTrace("STALL");
    }

    void resume() {
        run(() -> {
            isStalled = false;
            while (!unapplied.isEmpty()) {
                unapplied.removeFirst().run();
            }
        });
    }

    /// Applies a part of the replication stream, now or when the stall ends.
    void apply(Runnable part) {
        if (!isStalled) {
            part.run();
            return;
        }
        if (unapplied.isEmpty()) {
            unappliedSince = node.now();
        }
        unapplied.addLast(part);
    }
}
