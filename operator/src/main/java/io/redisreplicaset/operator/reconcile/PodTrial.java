package io.redisreplicaset.operator.reconcile;

import io.redisreplicaset.operator.failure.PlainReason;
import io.redisreplicaset.operator.topology.SetIntent;
import io.redisreplicaset.operator.topology.UpdatePace.Hold;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Holds a rolling update until the API server has said that it would take the next pod, so that no node is deleted
/// whose successor would be refused.
///
/// The question has a thread of its own, one at a time: an admission webhook may hang, and no failover may wait for
/// that. [#run] and [#nextLook] belong to the thread that reconciles the set.
final class PodTrial {
    /// The refusal may be a policy's, or for a PriorityClass that is made later.
    static final Duration RETRY = Duration.ofSeconds(10);

    /// An update may wait for a person for days, and policies change meanwhile.
    static final Duration RECHECK = Duration.ofMinutes(1);

    /// @param pods the identities of those that exist. Each that is replaced leaves less of a quota to the next
    record Question(String revision, Set<String> pods) {}

    private record Answer(Question question, Optional<String> refusal, Instant at) {}

    private final InstantSource clock;
    private final Executor executor;
    private final Obstacles.Source outcome;
    private final Runnable wake;
    private volatile @Nullable Question question;
    private volatile @Nullable Answer answer;
    private volatile boolean isAsking;

    /// @param outcome receives the start and the refusal of each dry run
    /// @param wake is called when an answer has come
    PodTrial(InstantSource clock, Executor executor, Obstacles.Source outcome, Runnable wake) {
        this.clock = clock;
        this.executor = executor;
        this.outcome = outcome;
        this.wake = wake;
    }

    /// No pod is outdated. The next update is asked about anew.
    void rest() {
        question = null;
        answer = null;
        outcome.record(List.of());
    }

    /// Returns at once.
    ///
    /// @param dryRun says why the pod is refused; it may take long
    void run(Question present, Supplier<Optional<String>> dryRun) {
        question = present;
        if (isAsking) {
            return;
        }
        boolean isAnswered = answered()
                .filter(known ->
                        clock.instant().isBefore(known.at().plus(known.refusal().isEmpty() ? RECHECK : RETRY)))
                .isPresent();
        if (!isAnswered) {
            isAsking = true;
            outcome.begin();
            executor.execute(() -> ask(present, dryRun));
        }
    }

    private void ask(Question asked, Supplier<Optional<String>> dryRun) {
        try {
            Optional<String> refusal = refusalBy(dryRun);
            outcome.record(refusal.stream().toList());
            answer = new Answer(asked, refusal, clock.instant());
        } finally {
            isAsking = false;
        }
        wake.run();
    }

    /// Whatever goes wrong holds the update, so somebody has to hear of it.
    private static Optional<String> refusalBy(Supplier<Optional<String>> dryRun) {
        try {
            return dryRun.get();
        } catch (RuntimeException failed) {
            return Optional.of("it could not be tried: " + PlainReason.of(failed));
        }
    }

    /// The earlier of that moment and the one at which a refused pod is tried again.
    Instant nextLook(Instant latest) {
        return answered()
                .filter(known -> known.refusal().isPresent() && !isAsking)
                .map(known -> known.at().plus(RETRY))
                .filter(latest::isAfter)
                .orElse(latest);
    }

    /// The intent, with its update held unless the pod was taken. Any thread may ask.
    SetIntent heeded(SetIntent intent) {
        Optional<Hold> hold = answered()
                .filter(known -> known.question().revision().equals(intent.revision()))
                .map(known -> known.refusal().<Hold>map(Hold.Refused::new))
                .orElse(Optional.of(new Hold.Undecided()));
        return hold.map(why -> intent.with(intent.upkeep().withUpdateHeld(why))).orElse(intent);
    }

    private Optional<Answer> answered() {
        return Optional.ofNullable(answer).filter(known -> known.question().equals(question));
    }
}
