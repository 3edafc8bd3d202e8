package io.redisreplicaset.operator.torture;

import io.redisreplicaset.operator.torture.Masterships.MasterSample;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/// Runs a schedule. Each event starts at its own time, independently of the others.
final class SchedulePlayer {
    private static final int RECOVERY_MILLIS = 15_000;
    private static final int POLL_MILLIS = 20;

    /// The faults that make a process lose acknowledged writes, or prevent it from saving them.
    private static final Set<Fault> KILL_FAULTS = EnumSet.of(Fault.KILL, Fault.KILL_COORDINATOR);

    private final SystemUnderTest system;
    private final Mode mode;
    private final ReentrantLock killing = new ReentrantLock();
    private final List<InjectedFault> strikes = new CopyOnWriteArrayList<>();
    private final List<String> leftOut = new CopyOnWriteArrayList<>();

    SchedulePlayer(SystemUnderTest system, Mode mode) {
        this.system = system;
        this.mode = mode;
    }

    /// Runs all events, and returns when the last fault has been repaired.
    void play(Schedule schedule) throws InterruptedException {
        long began = System.nanoTime();
        List<Thread> players = new ArrayList<>();
        for (Event event : schedule.events()) {
            players.add(Thread.ofVirtual().name(event.toString()).start(() -> play(event, began)));
        }
        for (Thread player : players) {
            player.join();
        }
    }

    /// The injected faults, ordered by start time.
    List<InjectedFault> strikes() {
        return strikes.stream()
                .sorted(Comparator.comparingLong(InjectedFault::began))
                .toList();
    }

    /// The skipped events, each with its reason.
    List<String> leftOut() {
        return List.copyOf(leftOut);
    }

    private void play(Event event, long began) {
        try {
            if (!system.supports(event.fault())) {
                leftOut.add(event + " (not possible here)");
                return;
            }
            sleepUntil(began, event.atMillis());
            if (KILL_FAULTS.contains(event.fault())) {
                killAfterRecovery(event);
            } else {
                inject(event);
            }
        } catch (InterruptedException wanted) {
            Thread.currentThread().interrupt();
        }
    }

    /// A Quorum set recovers unaided from one killed process but not from two, so a kill waits until the previous
    /// victim has recovered. An event that targets several nodes still kills them together, on purpose.
    private void killAfterRecovery(Event event) throws InterruptedException {
        killing.lockInterruptibly();
        try {
            long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(RECOVERY_MILLIS);
            while (mode == Mode.QUORUM && !system.recovering().isEmpty()) {
                if (System.nanoTime() > deadline) {
                    leftOut.add(event + " (" + system.recovering() + " had not recovered)");
                    return;
                }
                TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
            }
            inject(event);
        } finally {
            killing.unlock();
        }
    }

    private void inject(Event event) throws InterruptedException {
        String master = system.sampleMaster().map(MasterSample::master).orElse("");
        List<String> nodes = event.target().of(system.nodes(), master);
        long from = System.nanoTime();
        boolean hasBegun = false;
        try {
            system.begin(event, nodes);
            hasBegun = true;
            TimeUnit.MILLISECONDS.sleep(event.lastingMillis());
        } catch (IOException refused) {
            leftOut.add(event + " (" + refused.getMessage() + ")");
        } finally {
            end(event, nodes);
        }
        if (hasBegun) {
            strikes.add(new InjectedFault(event, nodes, from, System.nanoTime()));
        }
    }

    private void end(Event event, List<String> nodes) {
        try {
            system.end(event, nodes);
        } catch (IOException stuck) {
            throw new IllegalStateException(event + " cannot be taken back", stuck);
        }
    }

    private static void sleepUntil(long began, int atMillis) throws InterruptedException {
        long nanos = began + TimeUnit.MILLISECONDS.toNanos(atMillis) - System.nanoTime();
        TimeUnit.NANOSECONDS.sleep(Math.max(0, nanos));
    }
}
