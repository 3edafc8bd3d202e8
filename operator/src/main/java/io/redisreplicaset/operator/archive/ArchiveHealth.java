package io.redisreplicaset.operator.archive;

import io.redisreplicaset.operator.api.ArchivePolicy;
import io.redisreplicaset.operator.api.ArchiveStatus;
import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.SetCondition;
import io.redisreplicaset.operator.api.SetStatus;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The `status.archive`, the `Archiving` condition and the Events that follow from one poll of a set's archiver.
///
/// @param reason the condition's reason, which is that of [Reason#ARCHIVE_CURRENT] if it is true
public record ArchiveHealth(ArchiveStatus status, String reason, String message, String warning) {
    /// The lag that one failover and one replaced archiver can cause, on top of the intervals.
    private static final Duration SLACK = Duration.ofSeconds(30);

    private static final int INTERVALS = 3;
    private static final String STARTING = "ArchiveStarting";
    private static final String HIBERNATED = "Hibernated";

    /// The result of a poll.
    public sealed interface Poll {
        record Reported(ArchiveReport report) implements Poll {}

        /// @param isExpected whether the archiver is only starting
        record Unavailable(String why, boolean isExpected) implements Poll {}

        /// The set needs no archiver now.
        record Hibernated() implements Poll {}
    }

    /// @param archive what stands if `before` is of other files
    /// @param before the stored `status.archive`, whose windows stand while the archiver reports none
    public static ArchiveHealth of(
            ArchiveStatus archive, ArchivePolicy policy, @Nullable ArchiveStatus before, Poll poll, Instant now) {
        String path = archive.path();
        ArchiveStatus known = before != null && archive.isSameArchive(before) ? before : archive;
        if (poll instanceof Poll.Reported(ArchiveReport report) && report.loaded()) {
            known = new ArchiveStatus(path, archive.location(), null, report.windowStatuses(), report.flushStatuses());
        }
        Optional<Duration> lag = known.end().map(end -> Duration.between(end, now));
        ArchiveStatus status = new ArchiveStatus(
                path,
                archive.location(),
                lag.map(time -> Math.max(0, time.toSeconds())).orElse(null),
                known.windows(),
                known.flushes());
        String warning = poll instanceof Poll.Reported(ArchiveReport report) ? report.warning() : "";
        Duration maxLag = policy.interval().multipliedBy(INTERVALS).plus(SLACK);
        if (lag.filter(time -> time.compareTo(maxLag) <= 0).isPresent()) {
            String message = "The archive " + path + " is less than " + maxLag.toSeconds() + " s behind"
                    + (warning.isEmpty() ? "" : ", but " + warning);
            return new ArchiveHealth(status, Reason.ARCHIVE_CURRENT.word(), message, warning);
        }
        String state = known.end()
                .map(end -> "Nothing after " + end + " can be restored: ")
                .orElse("Nothing can be restored yet: ");
        return switch (poll) {
            case Poll.Hibernated() -> new ArchiveHealth(status, HIBERNATED, state + "the set is hibernated", warning);
            case Poll.Unavailable(String why, boolean isExpected) ->
                new ArchiveHealth(status, isExpected ? STARTING : "ArchiverUnavailable", state + why, warning);
            case Poll.Reported(ArchiveReport report) -> {
                String error = report.error().isEmpty() ? warning : report.error();
                if (!error.isEmpty()) {
                    yield new ArchiveHealth(status, Reason.ARCHIVE_FAILING.word(), state + error, warning);
                }
                yield lag.isEmpty()
                        ? new ArchiveHealth(status, STARTING, state + "the archiver is saving its first base", warning)
                        : new ArchiveHealth(
                                status,
                                "ArchiveLagging",
                                state + "the archiver is catching up or saving a base",
                                warning);
            }
        };
    }

    public boolean isCurrent() {
        return reason.equals(Reason.ARCHIVE_CURRENT.word());
    }

    public boolean isHibernated() {
        return reason.equals(HIBERNATED);
    }

    public SetCondition condition(Instant now, long generation) {
        return SetCondition.of(
                ConditionType.ARCHIVING, isCurrent(), reason, message, now.truncatedTo(ChronoUnit.SECONDS), generation);
    }

    /// Returns the Events for the changes since a stored status, by reason.
    public Map<Reason, String> events(SetStatus before) {
        Map<Reason, String> events = new EnumMap<>(Reason.class);
        Optional<SetCondition> condition = before.condition(ConditionType.ARCHIVING);
        boolean hasNewReason =
                condition.filter(old -> old.reason().equals(reason)).isEmpty();
        boolean hasNewWarning = !warning.isEmpty()
                && condition.filter(old -> old.message().endsWith(warning)).isEmpty();
        if (isCurrent() && hasNewWarning) {
            events.put(Reason.ARCHIVE_FAILING, message);
        } else if (hasNewReason && !reason.equals(STARTING) && !isHibernated()) {
            events.put(isCurrent() ? Reason.ARCHIVE_CURRENT : Reason.ARCHIVE_FAILING, message);
        }
        Optional.ofNullable(before.archive())
                .filter(status::isSameArchive)
                .flatMap(this::newGap)
                .ifPresent(gap -> events.put(Reason.ARCHIVE_GAP, gap));
        return events;
    }

    private Optional<String> newGap(ArchiveStatus before) {
        List<ArchiveStatus.WindowStatus> windows = status.windows();
        for (int i = windows.size() - 1; i > 0; i--) {
            Instant from = windows.get(i).from();
            if (!before.windows().isEmpty()
                    && before.windows().stream().noneMatch(old -> old.from().equals(from))) {
                return Optional.of(
                        "The time between " + windows.get(i - 1).to() + " and " + from + " cannot be restored");
            }
        }
        return Optional.empty();
    }
}
