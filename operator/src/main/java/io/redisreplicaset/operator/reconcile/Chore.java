package io.redisreplicaset.operator.reconcile;

import io.redisreplicaset.operator.api.RedisReplicaSet;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Writes to the API server that come before the coordinator's step, and that a failover does not need. A policy may
/// refuse them and an admission webhook may hang: so they have a thread of their own, one at a time, and the pass waits
/// for that thread only for a moment.
///
/// [#run] belongs to the thread that reconciles the set.
final class Chore {
    /// Enough for a sound API server, so that the coordinator usually sees what was written.
    static final Duration PATIENCE = Duration.ofMillis(200);

    /// The pause after a refusal. A change of the set ends the pause.
    static final Duration RETRY = Duration.ofSeconds(10);

    private final InstantSource clock;
    private final Obstacles.Source outcome;
    private final Runnable wake;

    private @Nullable RedisReplicaSet triedFor;
    private @Nullable RedisReplicaSet endedFor;
    private boolean isRunning;
    private boolean wakesAtEnd;
    private List<String> refusals = List.of();
    private Instant retryAt = Instant.MIN;

    /// @param outcome receives the start and the refusals of each attempt
    /// @param wake is called when work has ended that the pass did not wait for
    Chore(InstantSource clock, Obstacles.Source outcome, Runnable wake) {
        this.clock = clock;
        this.outcome = outcome;
        this.wake = wake;
    }

    /// Begins the work, unless it is under way or was refused a moment ago. A retry is not waited for at all.
    ///
    /// @param work answers a sentence for each write that was refused; an exception counts as one such sentence
    void run(RedisReplicaSet set, Supplier<List<String>> work) throws InterruptedException {
        Thread thread;
        synchronized (this) {
            boolean isRetry = !refusals.isEmpty() && triedFor != null && !WorthReconciling.isChange(set, triedFor);
            if (isRunning || (isRetry && clock.instant().isBefore(retryAt))) {
                return;
            }
            triedFor = set;
            isRunning = true;
            outcome.begin();
            wakesAtEnd = isRetry;
            thread = Thread.ofVirtual()
                    .name("chore-" + set.getMetadata().getName())
                    .start(() -> carryOut(work));
            if (isRetry) {
                return;
            }
        }
        if (!thread.join(PATIENCE)) {
            synchronized (this) {
                wakesAtEnd = true;
            }
        }
    }

    /// Does the work on the caller's thread, for a set that has no master to protect yet. An exception is the caller's.
    void runNow(RedisReplicaSet set, Supplier<List<String>> work) {
        List<String> refused = work.get();
        synchronized (this) {
            triedFor = set;
            end(refused);
        }
    }

    /// Runs these writes in order, and stops at the first that is refused. An interrupt is left to the caller's caller.
    void runAll(RedisReplicaSet set, List<Runnable> writes) {
        try {
            run(set, () -> {
                writes.forEach(Runnable::run);
                return List.of();
            });
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }

    private void carryOut(Supplier<List<String>> work) {
        List<String> refused = List.of();
        try {
            refused = work.get();
        } catch (RuntimeException failed) {
            refused = List.of(ChildObjects.words(failed));
        } finally {
            if (end(refused)) {
                wake.run();
            }
        }
    }

    /// @return whether the reconcile has gone on meanwhile, or the status is out of date
    private synchronized boolean end(List<String> refused) {
        Instant now = clock.instant();
        boolean hasChanged = outcome.record(refused);
        refusals = refused;
        retryAt = now.plus(RETRY);
        endedFor = triedFor;
        isRunning = false;
        return wakesAtEnd || hasChanged;
    }

    /// Whether a try for this generation of the spec has ended, refused or not.
    synchronized boolean hasTried(RedisReplicaSet set) {
        return endedFor != null
                && Objects.equals(
                        endedFor.getMetadata().getGeneration(),
                        set.getMetadata().getGeneration());
    }

    /// The earlier of that moment and the one at which refused work is tried again.
    synchronized Instant nextLook(Instant latest) {
        return !isRunning && !refusals.isEmpty() && retryAt.isBefore(latest) ? retryAt : latest;
    }
}
