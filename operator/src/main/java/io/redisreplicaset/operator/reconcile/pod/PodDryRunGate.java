package io.redisreplicaset.operator.reconcile.pod;

import io.redisreplicaset.operator.failure.Obstacle;
import io.redisreplicaset.operator.failure.PlainReason;
import io.redisreplicaset.operator.reconcile.kube.Obstacles;
import io.redisreplicaset.operator.topology.model.MaintenanceIntent;
import io.redisreplicaset.operator.topology.model.RestartLimits;
import io.redisreplicaset.operator.topology.model.RolloutGates.Hold;
import io.redisreplicaset.operator.topology.model.SetIntent;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Blocks a rolling update until the next pod passes a server-side dry run, so that no pod is deleted whose replacement
/// would be rejected.
///
/// Dry runs execute one at a time on a separate thread, because a hanging admission webhook must not delay a failover.
/// Call [#run] and [#nextReconcileAt] only from the reconcile thread.
public final class PodDryRunGate {
    /// The retry interval for a rejected dry run: a policy may change, or a missing PriorityClass may be created.
    static final Duration RETRY = Duration.ofSeconds(10);

    /// How often a successful dry run is repeated: an update may await approval for days while policies change.
    static final Duration RECHECK = Duration.ofMinutes(1);

    /// The inputs of a pod's dry run. The dry run is repeated whenever they change.
    ///
    /// @param pods the UIDs of the existing pods, because replacing one pod may leave less quota for the next
    /// @param volume the size and class of the next PVC
    /// @param hasPassword whether the Secret that the next pod mounts is valid
    public record Inputs(String revision, Set<String> pods, String volume, boolean hasPassword) {}

    /// The result of a dry run.
    ///
    /// @param hold present if the pod or its PVC is rejected
    /// @param memory the memory limit of the admitted pod
    public record Result(Optional<Hold> hold, Optional<RestartLimits.Memory> memory) {
        public static Result refused(String why) {
            return new Result(Optional.of(new Hold.Refused(why)), Optional.empty());
        }
    }

    private record Answer(
            Inputs dryRunInputs, Optional<Hold> refusal, Optional<RestartLimits.Memory> memory, Instant at) {}

    private final InstantSource clock;
    private final Executor executor;
    private final Obstacles.Source outcome;
    private final Runnable wake;
    private volatile @Nullable Inputs dryRunInputs;
    private volatile @Nullable Answer answer;
    private volatile boolean isRunning;

    /// @param outcome tracks each dry run, to report errors and hangs
    /// @param wake called when a dry run finishes
    public PodDryRunGate(InstantSource clock, Executor executor, Obstacles.Source outcome, Runnable wake) {
        this.clock = clock;
        this.executor = executor;
        this.outcome = outcome;
        this.wake = wake;
    }

    /// Forgets the last dry run, so that the next rolling update gets a new one. Called when all pods are up to date.
    public void reset() {
        dryRunInputs = null;
        answer = null;
        outcome.record(List.of());
    }

    /// Starts a dry run unless one is running or a recent result exists. Does not block.
    ///
    /// @param dryRun may be slow
    public void run(Inputs present, Supplier<Result> dryRun) {
        dryRunInputs = present;
        if (isRunning) {
            return;
        }
        boolean isAnswered = answered()
                .filter(known ->
                        clock.instant().isBefore(known.at().plus(known.refusal().isEmpty() ? RECHECK : RETRY)))
                .isPresent();
        if (!isAnswered || !outcome.hasResult()) {
            isRunning = true;
            outcome.begin();
            executor.execute(() -> executeDryRun(present, dryRun));
        }
    }

    private void executeDryRun(Inputs asked, Supplier<Result> dryRun) {
        try {
            Result result = resultOf(dryRun);
            outcome.record(result.hold().flatMap(Hold::refusal).stream()
                    .map(Obstacle::of)
                    .toList());
            answer = new Answer(asked, result.hold(), result.memory(), clock.instant());
        } finally {
            isRunning = false;
        }
        wake.run();
    }

    /// Runs the dry run. An exception is returned as a refusal, so that the user
    /// sees why the rolling update is blocked.
    private static Result resultOf(Supplier<Result> dryRun) {
        try {
            return dryRun.get();
        } catch (RuntimeException failed) {
            return Result.refused("the pod dry run failed: " + PlainReason.of(failed));
        }
    }

    /// Returns when a rejected dry run is retried, capped at `latest`.
    public Instant nextReconcileAt(Instant latest) {
        return answered()
                .filter(known -> known.refusal().isPresent() && !isRunning)
                .map(known -> known.at().plus(RETRY))
                .filter(latest::isAfter)
                .orElse(latest);
    }

    /// Returns the desired state, with rolling updates put on hold unless the next pod has passed its dry run.
    /// Thread-safe.
    public SetIntent applyTo(SetIntent intent) {
        MaintenanceIntent maintenance = intent.maintenance();
        return intent.with(answered()
                .filter(known -> known.dryRunInputs().revision().equals(intent.revision()))
                .map(known -> {
                    MaintenanceIntent sized = maintenance.withNextPodMemory(known.memory());
                    return known.refusal().map(sized::withUpdateHeld).orElse(sized);
                })
                .orElseGet(() -> maintenance.withUpdateHeld(new Hold.Undecided())));
    }

    private Optional<Answer> answered() {
        return Optional.ofNullable(answer).filter(known -> known.dryRunInputs().equals(dryRunInputs));
    }
}
