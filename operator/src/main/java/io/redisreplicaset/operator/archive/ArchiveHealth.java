package io.redisreplicaset.operator.archive;

import io.redisreplicaset.operator.api.ArchivePolicy;
import io.redisreplicaset.operator.api.ArchiveStatus;
import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.OriginKind;
import io.redisreplicaset.operator.api.OriginStatus;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.SetCondition;
import io.redisreplicaset.operator.api.SetStatus;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The `status.archive`, the `Archiving` condition and the Events that follow from one poll of a set's archiver.
///
/// @param reason the condition's reason, which is that of [Reason#ARCHIVE_CURRENT] if it is true
/// @param report empty if the archiver has not answered
public record ArchiveHealth(ArchiveStatus status, String reason, String message, Optional<ArchiveReport> report) {
    /// The lag that one failover and one replaced archiver can cause, on top of the intervals.
    private static final Duration SLACK = Duration.ofSeconds(30);

    /// How long a new archiver's errors are no failure: it may find the data nodes not ready yet.
    private static final Duration START_PATIENCE = Duration.ofMinutes(1);

    private static final int INTERVALS = 3;
    private static final String STARTING = "ArchiveStarting";
    private static final String HIBERNATED = "Hibernated";
    private static final String RESUMING = "ArchiveResuming";
    private static final String RESHARDING = "Resharding";
    private static final String LAGGING = "ArchiveLagging";

    /// The reasons for which a healthy set's archive is interrupted.
    private static final Set<String> PLANNED = Set.of(HIBERNATED, RESUMING, RESHARDING);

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
        Optional<ArchiveReport> answer =
                poll instanceof Poll.Reported(ArchiveReport report) ? Optional.of(report) : Optional.empty();
        Optional<ArchiveReport> loaded = answer.filter(ArchiveReport::loaded);
        if (loaded.isPresent() && knowsLess(loaded.get(), known)) {
            loaded = Optional.empty();
        } else if (loaded.isPresent()) {
            known = reported(archive, loaded.get());
        }
        Optional<Duration> lag = lag(known, loaded, now);
        ArchiveStatus status = new ArchiveStatus(
                path,
                archive.location(),
                lag.map(Duration::toSeconds).orElse(null),
                known.windows(),
                known.flushes(),
                known.losses(),
                known.idleUntil());
        String trouble = answer.map(ArchiveReport::trouble).orElse("");
        Duration maxLag = policy.interval().multipliedBy(INTERVALS).plus(SLACK);
        if (lag.filter(time -> time.compareTo(maxLag) <= 0).isPresent() && !(poll instanceof Poll.Hibernated)) {
            String message = "The archive " + path + " is less than " + maxLag.toSeconds() + " s behind"
                    + (trouble.isEmpty() ? "" : ", but " + trouble);
            return new ArchiveHealth(status, Reason.ARCHIVE_CURRENT.word(), message, answer);
        }
        String state = state(status);
        return switch (poll) {
            case Poll.Hibernated() -> new ArchiveHealth(status, HIBERNATED, state + "the set is hibernated", answer);
            case Poll.Unavailable(String why, boolean isExpected) ->
                new ArchiveHealth(status, isExpected ? STARTING : "ArchiverUnavailable", state + why, answer);
            case Poll.Reported _ -> {
                if (!trouble.isEmpty()) {
                    boolean isStarting = progress(answer)
                            .filter(progress -> progress.upMillis() <= START_PATIENCE.toMillis())
                            .isPresent();
                    yield new ArchiveHealth(
                            status, isStarting ? STARTING : Reason.ARCHIVE_FAILING.word(), state + trouble, answer);
                }
                yield lag.isEmpty()
                        ? new ArchiveHealth(status, STARTING, state + "the archiver is saving its first base", answer)
                        : new ArchiveHealth(
                                status, LAGGING, state + "the archiver is catching up or saving a base", answer);
            }
        };
    }

    /// Whether a new archiver has yet to find out for how long the set has been idle, which the stored status knows.
    private static boolean knowsLess(ArchiveReport report, ArchiveStatus stored) {
        ArchiveStatus reported = reported(stored, report);
        return stored.idleUntil() != null
                && reported.idleUntil() == null
                && reported.end().equals(stored.end())
                && progress(Optional.of(report))
                        .filter(progress -> progress.upMillis() <= START_PATIENCE.toMillis())
                        .isPresent();
    }

    private static ArchiveStatus reported(ArchiveStatus archive, ArchiveReport report) {
        Optional<Instant> idleUntil = progress(Optional.of(report))
                .map(ArchiveReport.Progress::idleUntilMillis)
                .filter(millis -> !report.windows().isEmpty()
                        && millis > report.windows().getLast().toMillis())
                .map(Instant::ofEpochMilli);
        return new ArchiveStatus(
                archive.path(),
                archive.location(),
                null,
                report.windowStatuses(),
                report.flushStatuses(),
                report.lossStatuses(),
                idleUntil.orElse(null));
    }

    /// The lag as the archiver has measured it, with a monotonic clock. Without that, an end in the future counts as a
    /// lag too, and the lag cannot shrink unless the windows are new.
    ///
    /// @param known has a lag only if it is the stored status
    private static Optional<Duration> lag(ArchiveStatus known, Optional<ArchiveReport> loaded, Instant now) {
        Duration stored = Duration.ofSeconds(Objects.requireNonNullElse(known.lagSeconds(), 0L));
        return known.currentUntil()
                .map(end -> progress(loaded)
                        .map(ArchiveReport.Progress::lagMillis)
                        .map(Duration::ofMillis)
                        .orElseGet(() -> Collections.max(
                                List.of(stored, Duration.between(end, now).abs()))));
    }

    private static Optional<ArchiveReport.Progress> progress(Optional<ArchiveReport> answer) {
        return answer.map(ArchiveReport::progress);
    }

    private static String state(ArchiveStatus status) {
        return status.end()
                .map(end -> "Nothing after " + end + " can be restored: ")
                .orElse("Nothing can be restored yet: ");
    }

    /// Names the planned interruption that the stored status shows, if it explains this result.
    public ArchiveHealth after(SetStatus before) {
        if (hasReason(before, Set.of(HIBERNATED, RESUMING))) {
            boolean isOfEarlierRun = progress(report)
                    .map(progress -> Objects.requireNonNullElse(progress.lagMillis(), 0L) > progress.upMillis())
                    .orElse(report.isEmpty());
            if (reason.equals(STARTING) || reason.equals(LAGGING)) {
                return new ArchiveHealth(status, RESUMING, message, report);
            }
            if (isCurrent() && isOfEarlierRun) {
                return new ArchiveHealth(status, RESUMING, state(status) + "the archiver is starting", report);
            }
        }
        if (reason.equals(LAGGING)
                && status.end().filter(end -> hasImportedSince(end, before)).isPresent()) {
            return new ArchiveHealth(status, RESUMING, message, report);
        }
        boolean lacksOnlyCuts = !isCurrent()
                && report.filter(known -> known.error().startsWith(ArchiveReport.NO_CUT))
                        .isPresent();
        return lacksOnlyCuts && before.holds(ConditionType.PROGRESSING) && !reason.equals(STARTING)
                ? new ArchiveHealth(status, RESHARDING, message, report)
                : this;
    }

    private static boolean hasReason(SetStatus status, Set<String> reasons) {
        return status.condition(ConditionType.ARCHIVING)
                .filter(condition -> reasons.contains(condition.reason()))
                .isPresent();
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
        String warning = report.map(ArchiveReport::warning).orElse("");
        boolean hasNewWarning = !warning.isEmpty()
                && before.condition(ConditionType.ARCHIVING)
                        .filter(old -> old.message().contains(warning) && !isQuiet(old.reason()))
                        .isEmpty();
        if (!isQuiet(reason) && (hasNewWarning || !hasReason(before, Set.of(reason)))) {
            events.put(isCurrent() && !hasNewWarning ? Reason.ARCHIVE_CURRENT : Reason.ARCHIVE_FAILING, message);
        }
        Optional.ofNullable(before.archive())
                .filter(status::isSameArchive)
                .flatMap(this::newGap)
                .ifPresent(gap -> events.put(
                        isExpected(gap, before) ? Reason.ARCHIVE_RESUMED : Reason.ARCHIVE_GAP,
                        "The time between " + gap.from() + " and " + gap.to() + " cannot be restored"));
        return events;
    }

    private static boolean isQuiet(String reason) {
        return reason.equals(STARTING) || PLANNED.contains(reason);
    }

    /// Whether a hibernation, a resharding or an import's full sync explains a gap that has just ended.
    private boolean isExpected(ArchiveStatus.WindowStatus gap, SetStatus before) {
        boolean hasResharded = progress(report)
                .filter(progress -> progress.reshardedMillis() > gap.from().toEpochMilli())
                .isPresent();
        return hasReason(before, PLANNED) || hasResharded || hasImportedSince(gap.from(), before);
    }

    /// Whether the set has linked to a source or taken over from one. The status has those times in whole seconds.
    private static boolean hasImportedSince(Instant time, SetStatus status) {
        Optional<Instant> cutOverAt = Optional.ofNullable(status.origin())
                .filter(origin -> origin.kind() == OriginKind.CUT_OVER)
                .map(OriginStatus::time);
        return status.condition(ConditionType.SOURCE_LINKED)
                .filter(SetCondition::holds)
                .map(SetCondition::lastTransitionTime)
                .or(() -> cutOverAt)
                .filter(at -> !at.isBefore(time.truncatedTo(ChronoUnit.SECONDS)))
                .isPresent();
    }

    /// The latest span between two windows, unless the stored status has its end.
    private Optional<ArchiveStatus.WindowStatus> newGap(ArchiveStatus before) {
        List<ArchiveStatus.WindowStatus> windows = status.windows();
        for (int i = windows.size() - 1; i > 0; i--) {
            Instant from = windows.get(i).from();
            if (!before.windows().isEmpty()
                    && before.windows().stream().noneMatch(old -> old.from().equals(from))) {
                return Optional.of(
                        new ArchiveStatus.WindowStatus(windows.get(i - 1).to(), from));
            }
        }
        return Optional.empty();
    }
}
