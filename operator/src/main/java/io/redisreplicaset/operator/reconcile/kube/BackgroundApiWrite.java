package io.redisreplicaset.operator.reconcile.kube;

import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.failure.Obstacle;
import io.redisreplicaset.operator.failure.ObstacleException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Runs Kubernetes API writes in the background, so that they cannot delay the failover logic later in the same
/// reconcile. An admission policy may reject them and a webhook may hang, so they run on a separate thread, one attempt
/// at a time, and the reconcile waits only briefly.
///
/// Call [#run] only from the reconcile thread.
public final class BackgroundApiWrite {
    /// How long the reconcile waits for a background write before it continues. A healthy API server is faster, so
    /// later steps usually see the result.
    static final Duration MAX_WAIT = Duration.ofMillis(200);

    /// The backoff after a rejected write. A change to the replica set cancels it.
    static final Duration RETRY = Duration.ofSeconds(10);

    private final InstantSource clock;
    private final Obstacles.Source outcome;
    private final Runnable wake;

    private @Nullable RedisReplicaSet triedFor;
    private @Nullable RedisReplicaSet endedFor;
    private boolean isRunning;
    private boolean wakesAtEnd;
    private List<Obstacle> refusals = List.of();
    private Instant retryAt = Instant.MIN;

    /// @param outcome tracks each write, to report errors and hangs
    /// @param wake requests a reconcile; called if a write finishes after the reconcile has stopped waiting for it
    public BackgroundApiWrite(InstantSource clock, Obstacles.Source outcome, Runnable wake) {
        this.clock = clock;
        this.outcome = outcome;
        this.wake = wake;
    }

    /// Starts the work unless it is running or in backoff. Waits briefly for a first attempt, and not at all for a
    /// retry.
    ///
    /// @param work returns an obstacle for each rejected write; an exception counts as one
    public void run(RedisReplicaSet set, Supplier<List<Obstacle>> work) throws InterruptedException {
        Thread thread;
        synchronized (this) {
            boolean isRetry = outcome.hasResult()
                    && !refusals.isEmpty()
                    && triedFor != null
                    && !ReconcilePredicate.isChange(set, triedFor);
            if (isRunning || (isRetry && clock.instant().isBefore(retryAt))) {
                return;
            }
            triedFor = set;
            isRunning = true;
            outcome.begin();
            wakesAtEnd = isRetry;
            thread = Thread.ofVirtual()
                    .name("chore-" + set.getMetadata().getName())
                    .start(() -> execute(work));
            if (isRetry) {
                return;
            }
        }
        if (!thread.join(MAX_WAIT)) {
            synchronized (this) {
                wakesAtEnd = true;
            }
        }
    }

    /// Runs the writes on the calling thread, and lets exceptions propagate. For a new replica set, which has no
    /// master yet and so no failover that could be delayed.
    public void runNow(RedisReplicaSet set, Supplier<List<Obstacle>> work) {
        List<Obstacle> refused = work.get();
        synchronized (this) {
            triedFor = set;
            end(refused);
        }
    }

    /// Runs the writes in order, stopping at the first failure. If interrupted, restores the interrupt flag and
    /// returns.
    public void runAll(RedisReplicaSet set, List<Runnable> writes) {
        try {
            run(set, () -> {
                writes.forEach(Runnable::run);
                return List.of();
            });
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }

    private void execute(Supplier<List<Obstacle>> work) {
        List<Obstacle> refused = List.of();
        try {
            refused = work.get();
        } catch (RuntimeException failed) {
            refused = List.of(
                    failed instanceof ObstacleException
                            ? Obstacle.of(failed)
                            : Obstacle.of(ApiErrors.messageOf(failed)));
        } finally {
            if (end(refused)) {
                wake.run();
            }
        }
    }

    /// Records the result of the finished writes.
    ///
    /// @return whether another reconcile is needed: the last one did not wait for this result, or the errors to
    ///     show in the status have changed
    private synchronized boolean end(List<Obstacle> refused) {
        Instant now = clock.instant();
        boolean hasChanged = outcome.record(refused);
        refusals = refused;
        retryAt = now.plus(RETRY);
        endedFor = triedFor;
        isRunning = false;
        return wakesAtEnd || hasChanged;
    }

    /// Whether the writes have run at least once for the resource's current `metadata.generation`, successfully or not.
    public synchronized boolean hasTried(RedisReplicaSet set) {
        return endedFor != null
                && Objects.equals(
                        endedFor.getMetadata().getGeneration(),
                        set.getMetadata().getGeneration());
    }

    /// Returns the time of the next retry, capped at `latest`.
    public synchronized Instant nextReconcileAt(Instant latest) {
        return !isRunning && !refusals.isEmpty() && retryAt.isBefore(latest) ? retryAt : latest;
    }
}
