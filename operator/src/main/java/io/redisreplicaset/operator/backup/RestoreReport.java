package io.redisreplicaset.operator.backup;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.redisreplicaset.operator.api.BootstrapSpec;
import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.OriginStatus;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.SetCondition;
import io.redisreplicaset.operator.api.SetStatus;
import io.redisreplicaset.operator.topology.model.Action;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The `Restored` condition and the Events of a restore, for either kind of set. Pure.
public final class RestoreReport {
    /// Begins the part of a message that refuses a changed request.
    private static final String REFUSAL = "spec.bootstrap now names ";

    private static final List<Reason> STAGES =
            List.of(Reason.RESTORE_STARTED, Reason.RESTORE_BLOCKED, Reason.RESTORE_SKIPPED, Reason.RESTORE_COMPLETED);

    private RestoreReport() {}

    /// The set's origin, unless an import has replaced the restored data.
    static Optional<OriginStatus> origin(SetStatus status) {
        return Optional.ofNullable(status.origin()).filter(OriginStatus::isRestore);
    }

    /// Whether a `Restored` condition shows a restore that is neither completed nor skipped.
    public static boolean isUnderWay(SetCondition restored) {
        return !restored.holds() && !restored.reason().equals(Reason.RESTORE_SKIPPED.word());
    }

    static SetCondition condition(HasMetadata set, Reason reason, String message, Instant now) {
        return SetCondition.of(
                ConditionType.RESTORED,
                reason == Reason.RESTORE_COMPLETED,
                reason.word(),
                message,
                now.truncatedTo(ChronoUnit.SECONDS),
                set.getMetadata().getGeneration());
    }

    /// The condition of a set that has started. It uses `wanted` only to refuse it.
    static SetCondition completed(
            HasMetadata set, Optional<OriginStatus> origin, @Nullable BootstrapSpec wanted, Instant now) {
        String message = origin.map(done -> Stream.of(done.caveats(), refusal(done, wanted))
                        .filter(note -> !note.isEmpty())
                        .reduce(done.sentence() + ".", (text, note) -> text + " " + note))
                .orElse("The set has started, but no record says what it was restored from.");
        return condition(set, Reason.RESTORE_COMPLETED, message, now);
    }

    /// Updates the refusal in the condition of a completed restore. Empty if the condition stays as it is.
    static Optional<SetCondition> revised(
            HasMetadata set, SetStatus status, @Nullable BootstrapSpec wanted, Instant now) {
        SetCondition next = completed(set, origin(status), wanted, now);
        return status.condition(ConditionType.RESTORED)
                .filter(stored -> stored.holds() && origin(status).isPresent())
                .filter(stored -> !stored.message().equals(next.message()))
                .map(_ -> next);
    }

    private static String refusal(OriginStatus origin, @Nullable BootstrapSpec wanted) {
        return wanted == null || origin.request().isEmpty() || origin.request().equals(wanted.request())
                ? ""
                : REFUSAL + wanted.request() + ", which is not restored: the set has started with " + origin.request()
                        + ", and its data is never overwritten. Restore into a new set.";
    }

    /// Returns the Events for a change of the status.
    public static List<Action.Emit> events(SetStatus before, SetStatus after) {
        SetCondition next = after.condition(ConditionType.RESTORED).orElse(null);
        Optional<SetCondition> previous = before.condition(ConditionType.RESTORED);
        if (next == null
                || previous.filter(old -> old.message().equals(next.message())).isPresent()) {
            return List.of();
        }
        List<Action.Emit> events = new ArrayList<>();
        if (!before.holds(ConditionType.RESTORED)) {
            STAGES.stream()
                    .filter(stage -> stage.word().equals(next.reason()))
                    .forEach(stage -> events.add(Action.emit(stage, next.message())));
            origin(after)
                    .map(OriginStatus::warning)
                    .filter(warning -> next.holds() && !warning.isEmpty())
                    .ifPresent(warning -> events.add(Action.emit(Reason.RESTORE_INCOMPLETE, warning)));
            origin(after)
                    .flatMap(OriginStatus::leftBehindSentence)
                    .ifPresent(text -> events.add(Action.emit(Reason.MODULE_STATE_DROPPED, text)));
        }
        int refusalAt = next.message().indexOf(REFUSAL);
        if (refusalAt >= 0) {
            events.add(Action.emit(Reason.RESTORE_REFUSED, next.message().substring(refusalAt)));
        }
        return List.copyOf(events);
    }
}
