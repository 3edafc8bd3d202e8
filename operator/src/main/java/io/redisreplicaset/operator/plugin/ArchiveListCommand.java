package io.redisreplicaset.operator.plugin;

import io.redisreplicaset.operator.api.ArchiveStatus;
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
        lines(target.subject(), target.status(), target.lastDataLoss()).forEach(this::print);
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
        Optional.ofNullable(archive.idleUntil())
                .ifPresent(until -> lines.add("Idle:     no write from the end of the last window to " + until));
        status.problem(ConditionType.ARCHIVING).ifPresent(problem -> lines.add("Problem:  " + problem.message()));
        lines.add("");
        lines.addAll(ArchiveText.lines(archive.windows(), archive.flushes(), archive.losses()));
        if (archive.flushes().size() == ArchiveStatus.MAX_FLUSHES
                || archive.losses().size() == ArchiveStatus.MAX_LOSSES
                || archive.windows().size() == ArchiveStatus.MAX_WINDOWS) {
            lines.add("These are only the latest; rrs archive list reads all from the store.");
        }
        archive.end().ifPresent(end -> {
            lines.addAll(List.of("", "To restore, run kubectl rrs restore, or create a new set:", ""));
            lines.addAll(RestoreManifest.lines(
                    set,
                    policy.store(),
                    archive.path(),
                    until(new ArchivePoints(policy.store(), archive, status, reported), end)));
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
    private static List<String> until(ArchivePoints listed, Instant end) {
        Optional<Suggestion> flush = listed.archive().flushes().reversed().stream()
                .findFirst()
                .map(last -> new Suggestion(last.time(), "{beforeFlush: " + last.id() + "}", "before the last flush"));
        Optional<Suggestion> loss = listed.lossToUndo().map(time -> Suggestion.at(time, "before the loss"));
        List<Suggestion> points = Stream.of(loss, flush)
                .flatMap(Optional::stream)
                .sorted(Comparator.comparing(Suggestion::time).reversed())
                .toList();
        Suggestion latest = Suggestion.at(end, "the latest time");
        Optional<Suggestion> chosen =
                points.stream().findFirst().filter(last -> !LossAdvice.isUndone(last.time, listed.status()));
        List<String> lines = new ArrayList<>();
        lines.add(chosen.map(point -> point.value + "  # " + point.meaning + "; check its time")
                .orElse(latest.value));
        Stream.concat(points.stream(), Stream.of(latest))
                .filter(other -> !other.equals(chosen.orElse(latest)))
                .forEach(other -> lines.add("# or " + other.value + ", " + other.meaning));
        return lines;
    }
}
