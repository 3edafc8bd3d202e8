package io.redisreplicaset.operator.archive;

import io.redisreplicaset.operator.api.ArchiveStatus;
import io.redisreplicaset.operator.api.ArchiveStatus.LossStatus;
import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.OriginKind;
import io.redisreplicaset.operator.api.OriginStatus;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.RedisShardedSetStatus;
import io.redisreplicaset.operator.api.SetCondition;
import io.redisreplicaset.operator.api.SetStatus;
import io.redisreplicaset.operator.api.StatusBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Chooses the time that undoes a loss, and puts it into the messages that report one.
public final class LossAdvice {
    private static final Set<Reason> LOSS_REPORTS =
            Set.of(Reason.DATA_LOST, Reason.REPLICATED_DATA_LOST, Reason.DATA_LOSS_RISK, Reason.FAILOVER_BLOCKED);

    private static final String ADVICE = "The archive can restore a new set with until.time ";
    private static final String SENTENCE_END = ". ";
    private static final int SLOTS = 16_384;

    private LossAdvice() {}

    /// Whether a cut-over has replaced the data that the set had at that time, which is how a user undoes a loss or a
    /// flush. A restore to that time would drop every write since. Replaced data begins a new window, whereas a
    /// standby that merely takes over keeps its own.
    public static boolean isUndone(Instant time, SetStatus status) {
        ArchiveStatus archive = status.archive();
        return archive != null
                && archive.windows().stream().anyMatch(window -> window.from().isAfter(time))
                && Optional.ofNullable(status.origin())
                        .filter(origin -> origin.kind() == OriginKind.CUT_OVER)
                        .map(OriginStatus::time)
                        .filter(time::isBefore)
                        .isPresent();
    }

    /// Like [#toUndo(List)], but counts the losses that are undone only if there is no other.
    public static Optional<LossStatus> toUndo(List<LossStatus> losses, SetStatus status) {
        return toUndo(notUndone(losses, status)).or(() -> toUndo(losses));
    }

    private static List<LossStatus> notUndone(List<LossStatus> losses, SetStatus status) {
        return losses.stream()
                .filter(loss -> !isUndone(loss.restoreTo(), status))
                .toList();
    }

    /// The loss to undo: the last one, unless a reset shortly before it had already taken the data.
    static Optional<LossStatus> toUndo(List<LossStatus> losses) {
        return losses.isEmpty()
                ? Optional.empty()
                : firstResetOfIncident(losses, losses.getLast().restoreTo()).or(() -> Optional.of(losses.getLast()));
    }

    private static Optional<LossStatus> firstResetOfIncident(List<LossStatus> losses, Instant time) {
        Instant since = time.minus(Loss.INCIDENT);
        return losses.stream()
                .filter(loss -> loss.resets() && !loss.restoreTo().isBefore(since))
                .findFirst();
    }

    /// The warnings for a restore of data that has suffered these losses. The last loss does not hide a reset.
    ///
    /// @param possibleImport see [LossFinder#possibleImportBefore]
    public static List<String> warnings(List<LossStatus> losses, Optional<Instant> possibleImport) {
        Optional<LossStatus> reset =
                toUndo(losses.stream().filter(LossStatus::resets).toList());
        return Stream.concat(reset.stream(), losses.reversed().stream().limit(1))
                .distinct()
                .map(loss -> "This point is after a loss: " + sentence(loss) + "."
                        + possibleImport
                                .filter(time -> !time.isBefore(loss.restoreTo()))
                                .map(_ -> " Ignore this if a cut-over before this point has undone the loss.")
                                .orElse(""))
                .toList();
    }

    /// The message for a loss that `after` lists and `before` does not. Only the latest such loss is reported.
    public static Optional<String> newlyListed(@Nullable ArchiveStatus before, ArchiveStatus after) {
        Optional<Instant> knownUntil = Optional.ofNullable(before)
                .filter(after::isSameArchive)
                .flatMap(known -> known.losses().reversed().stream().findFirst())
                .map(LossStatus::restoreTo);
        return after.losses().reversed().stream()
                .findFirst()
                .filter(loss -> knownUntil.map(loss.restoreTo()::isAfter).orElse(true))
                .map(loss -> "The archive has writes that are lost: " + sentence(loss));
    }

    private static String sentence(LossStatus loss) {
        return ArchiveText.loss(loss) + ". For the data before that, restore to " + loss.restoreTo();
    }

    /// Returns an Event's message, with the time to restore if it reports a loss of an archived set.
    public static String inEvent(Reason reason, String message, SetStatus status) {
        return LOSS_REPORTS.contains(reason) ? inserted(message, status) : message;
    }

    /// Returns the status with the time to restore in the reports of a blocked set.
    public static RedisReplicaSetStatus inStatus(RedisReplicaSetStatus status) {
        String reason = status.phaseReason();
        if (status.phase() != Phase.BLOCKED || reason == null) {
            return status;
        }
        StatusBuilder next = status.toBuilder().phaseReason(inserted(reason, status));
        status.problem(ConditionType.DATA_LOSS_RISK)
                .map(risk -> new SetCondition(
                        risk.type(),
                        risk.status(),
                        risk.reason(),
                        inserted(risk.message(), status),
                        risk.lastTransitionTime(),
                        risk.observedGeneration()))
                .ifPresent(next::condition);
        return next.build();
    }

    /// Returns the status with the time to restore if the set is blocked while some slots are not served.
    public static RedisShardedSetStatus inStatus(RedisShardedSetStatus status) {
        return status.phase() == Phase.BLOCKED && status.servedSlots() < SLOTS
                ? status.withSummary(
                        status.observedGeneration(),
                        Phase.BLOCKED,
                        inserted(status.phaseReason(), status),
                        status.conditions())
                : status;
    }

    /// The advice follows the first sentence, because a message may end with a command that accepts the loss.
    private static String inserted(String message, SetStatus status) {
        Optional<Instant> time =
                Optional.ofNullable(status.archive()).flatMap(archive -> timeToRestore(archive, status));
        if (time.isEmpty() || message.contains(ADVICE)) {
            return message;
        }
        int at = message.contains(SENTENCE_END) ? message.indexOf(SENTENCE_END) : message.length();
        return message.substring(0, at) + SENTENCE_END + ADVICE + time.get() + message.substring(at);
    }

    /// A loss is reported before the archive lists it, so the known end of the archive precedes it.
    private static Optional<Instant> timeToRestore(ArchiveStatus archive, SetStatus status) {
        return archive.end()
                .map(end -> firstResetOfIncident(notUndone(archive.losses(), status), end)
                        .map(LossStatus::restoreTo)
                        .orElse(end));
    }
}
