package io.redisreplicaset.operator.plugin;

import io.redisreplicaset.operator.api.ArchiveStatus;
import io.redisreplicaset.operator.api.ArchiveStatus.LossStatus;
import io.redisreplicaset.operator.api.BackupPolicy;
import io.redisreplicaset.operator.api.BackupSubject;
import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.LastDataLossStatus;
import io.redisreplicaset.operator.api.SetStatus;
import io.redisreplicaset.operator.api.ShardSpec;
import io.redisreplicaset.operator.archive.ArchiveText;
import io.redisreplicaset.operator.archive.LossAdvice;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;

/// `kubectl rrs archive SET`: prints what can be restored from a set's continuous archive, and how.
@Command(name = "archive", description = "Lists the restorable times, flushes and losses of the set's archive.")
final class ArchiveListCommand extends PluginCommand {
    @Override
    int run(TargetSet target) throws PluginException {
        List<String> lines = switch (target) {
            case TargetSet.Single single ->
                lines(
                        single.resource(),
                        single.resource().getStatus(),
                        single.resource().getStatus().lastDataLoss());
            case TargetSet.Sharded sharded ->
                lines(
                        sharded.resource(),
                        sharded.resource().getStatus(),
                        sharded.resource().getStatus().lastDataLoss());
        };
        lines.forEach(this::print);
        return 0;
    }

    static List<String> lines(BackupSubject set, SetStatus status, @Nullable LastDataLossStatus reported)
            throws PluginException {
        ArchiveStatus archive = status.archive();
        BackupPolicy policy = set.backupPolicy();
        if (archive == null || policy == null) {
            ShardSpec shard = set.nodeSpec().shard();
            throw new PluginException(
                    shard == null
                            ? set.getMetadata().getName() + " has no archive: set spec.backup.archive."
                                    + " To list an earlier one, run rrs archive list with its store and path"
                            : "a shard has no archive of its own: name the sharded set " + shard.of());
        }
        List<String> lines = new ArrayList<>(List.of("Archive:  " + archive.location()));
        Optional.ofNullable(archive.lagSeconds()).ifPresent(lag -> lines.add("Lag:      " + lag + " s"));
        status.problem(ConditionType.ARCHIVING).ifPresent(problem -> lines.add("Problem:  " + problem.message()));
        lines.add("");
        lines.addAll(ArchiveText.lines(archive.windows(), archive.flushes(), archive.losses()));
        if (archive.flushes().size() == ArchiveStatus.MAX_FLUSHES
                || archive.losses().size() == ArchiveStatus.MAX_LOSSES
                || archive.windows().size() == ArchiveStatus.MAX_WINDOWS) {
            lines.add("These are only the latest; rrs archive list reads all from the store.");
        }
        archive.end().ifPresent(end -> {
            lines.addAll(List.of("", "To restore, create a new set:", ""));
            lines.addAll(
                    RestoreManifest.lines(set, policy.store(), archive.path(), until(status, archive, reported, end)));
        });
        return lines;
    }

    /// A value for `until`.
    ///
    /// @param time orders the suggestions
    private record Suggestion(Instant time, String value, String meaning) {
        static Suggestion at(Instant time, String meaning) {
            return new Suggestion(time, "{time: \"" + time + "\"}", meaning);
        }
    }

    /// Suggests the point before the last loss or flush that is not undone, and names the other points in comments.
    private static List<String> until(
            SetStatus status, ArchiveStatus archive, @Nullable LastDataLossStatus reported, Instant end) {
        Optional<Suggestion> flush = archive.flushes().reversed().stream()
                .findFirst()
                .map(last -> new Suggestion(last.time(), "{beforeFlush: " + last.id() + "}", "before the last flush"));
        List<LossStatus> losses = Stream.concat(archive.losses().stream(), unlistedLoss(archive, reported).stream())
                .toList();
        Optional<Suggestion> loss = LossAdvice.toUndo(losses, status)
                .map(LossStatus::restoreTo)
                .map(time -> Suggestion.at(time, "before the loss"));
        List<Suggestion> points = Stream.of(loss, flush)
                .flatMap(Optional::stream)
                .sorted(Comparator.comparing(Suggestion::time).reversed())
                .toList();
        Suggestion latest = Suggestion.at(end, "the latest time");
        Optional<Suggestion> chosen =
                points.stream().findFirst().filter(last -> !LossAdvice.isUndone(last.time, status));
        List<String> lines = new ArrayList<>();
        lines.add(chosen.map(point -> point.value + "  # " + point.meaning + "; check its time")
                .orElse(latest.value));
        Stream.concat(points.stream(), Stream.of(latest))
                .filter(other -> !other.equals(chosen.orElse(latest)))
                .forEach(other -> lines.add("# or " + other.value + ", " + other.meaning));
        return lines;
    }

    /// The operator may know of a loss that the archive does not list: one that is too recent, or that the offsets do
    /// not show after a long gap. Its time then lies after a window.
    private static Optional<LossStatus> unlistedLoss(ArchiveStatus archive, @Nullable LastDataLossStatus reported) {
        if (reported == null) {
            return Optional.empty();
        }
        return archive.windows().reversed().stream()
                .filter(window -> window.from().isBefore(reported.at()))
                .findFirst()
                .map(ArchiveStatus.WindowStatus::to)
                .filter(to -> to.isBefore(reported.at()))
                .filter(to -> archive.losses().stream()
                        .allMatch(listed -> listed.restoreTo().isBefore(to)))
                .map(to -> new LossStatus(to, LossStatus.RESET, 0, List.of()));
    }
}
