package io.redisreplicaset.operator.plugin;

import io.redisreplicaset.operator.api.ArchiveChoice;
import io.redisreplicaset.operator.api.ArchiveStatus;
import io.redisreplicaset.operator.api.ArchiveStatus.FlushStatus;
import io.redisreplicaset.operator.api.ArchiveStatus.LossStatus;
import io.redisreplicaset.operator.api.ArchiveStatus.WindowStatus;
import io.redisreplicaset.operator.api.BackupPolicy;
import io.redisreplicaset.operator.api.BackupStore;
import io.redisreplicaset.operator.api.BootstrapSpec;
import io.redisreplicaset.operator.api.LastDataLossStatus;
import io.redisreplicaset.operator.api.SetStatus;
import io.redisreplicaset.operator.archive.LossAdvice;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Chooses a [RestorePoint] from a set's `status.archive`. Pure.
///
/// @param reported the set's last data loss, which the archive may not list
record ArchivePoints(
        BackupStore store,
        ArchiveStatus archive,
        SetStatus status,
        @Nullable LastDataLossStatus reported) {
    static ArchivePoints of(TargetSet target) throws PluginException {
        ArchiveStatus archive = target.status().archive();
        BackupPolicy policy = target.subject().backupPolicy();
        if (archive == null || policy == null || policy.archive() == null) {
            throw new PluginException(target.name() + " has no archive. Name a backup with --backup");
        }
        return new ArchivePoints(policy.store(), archive, target.status(), target.lastDataLoss());
    }

    /// Whether the archive has all writes up to a time.
    boolean reaches(Instant time) {
        return archive.currentUntil().filter(end -> !end.isBefore(time)).isPresent();
    }

    RestorePoint latest() throws PluginException {
        return at(archive.end().orElseThrow(() -> new PluginException("the archive has no restorable time yet")));
    }

    /// A full list of windows may omit earlier ones, which only the restore itself can check. An idle set
    /// has the same data from the end of its archive on, so a later time need not wait for the next segment.
    RestorePoint at(Instant time) throws PluginException {
        Optional<Instant> sameData = archive.end().filter(end -> time.isAfter(end) && reaches(time));
        if (sameData.isPresent()) {
            return point(
                    new ArchiveChoice.Until(sameData.get().toString(), null, null),
                    "the archive as of " + time + ", unchanged since " + sameData.get());
        }
        List<WindowStatus> windows = archive.windows();
        boolean mayBeUnlisted = windows.size() == ArchiveStatus.MAX_WINDOWS
                && time.isBefore(windows.getFirst().from());
        if (!mayBeUnlisted && windows.stream().noneMatch(each -> covers(each, time))) {
            throw new PluginException("the archive cannot restore " + time + ". It covers "
                    + list(windows.stream().map(each -> each.from() + " to " + each.to())));
        }
        return point(new ArchiveChoice.Until(time.toString(), null, null), "the archive as of " + time);
    }

    private static boolean covers(WindowStatus window, Instant time) {
        return !time.isBefore(window.from()) && !time.isAfter(window.to());
    }

    Optional<FlushStatus> flush(String id) {
        return archive.flushes().stream().filter(each -> each.id().equals(id)).findFirst();
    }

    RestorePoint beforeLastFlush() throws PluginException {
        if (archive.flushes().isEmpty()) {
            throw new PluginException("the archive lists no FLUSHALL or FLUSHDB. Give a time with --time");
        }
        return beforeFlush(archive.flushes().getLast().id());
    }

    RestorePoint beforeFlush(String id) throws PluginException {
        Optional<FlushStatus> listed = flush(id);
        if (listed.isEmpty() && archive.flushes().size() < ArchiveStatus.MAX_FLUSHES) {
            throw new PluginException("--before-flush: expected a flush of the archive ("
                    + list(archive.flushes().stream().map(FlushStatus::id)) + "), got " + id);
        }
        return point(
                new ArchiveChoice.Until(null, id, null),
                "the archive just before the "
                        + listed.map(flush -> flush.command() + " at " + flush.time() + undone(flush.time()))
                                .orElse("flush " + id));
    }

    /// Describes the flush that a point precedes, unless it is known to have deleted all keys of the set. The archive
    /// records neither the database of a `FLUSHDB` nor the slots of a flushed shard.
    ///
    /// @param shards the number of shards; 0 for a replica set
    Optional<String> partialFlush(RestorePoint point, int shards) {
        Optional<String> id =
                Optional.ofNullable(point.bootstrap().fromArchive()).flatMap(ArchiveChoice::flush);
        if (id.isEmpty()) {
            return Optional.empty();
        }
        FlushStatus flush = flush(id.get()).orElse(null);
        if (flush == null) {
            return Optional.of("The flush may have emptied only one database or shard");
        }
        if (flush.command().equals("FLUSHDB")) {
            return Optional.of("The FLUSHDB emptied only one database");
        }
        return IntStream.range(0, shards).allMatch(flush.shards()::contains)
                ? Optional.empty()
                : Optional.of("The FLUSHALL emptied only the shards " + flush.shards());
    }

    RestorePoint beforeLastLoss() throws PluginException {
        Instant time = lossToUndo()
                .orElseThrow(() -> new PluginException("the archive lists no loss. Give a time with --time"));
        return point(
                new ArchiveChoice.Until(time.toString(), null, null),
                "the archive as of " + time + ", just before a loss" + undone(time));
    }

    /// The last restorable time before the loss that a user most likely wants to undo.
    Optional<Instant> lossToUndo() {
        List<LossStatus> losses = Stream.concat(archive.losses().stream(), unlistedLoss().stream())
                .toList();
        return LossAdvice.toUndo(losses, status).map(LossStatus::restoreTo);
    }

    /// The operator may know of a loss that the archive does not list: one that is too recent, or that the offsets do
    /// not show after a long gap. Its time then lies after a window.
    private Optional<LossStatus> unlistedLoss() {
        if (reported == null) {
            return Optional.empty();
        }
        Instant at = reported.at();
        return archive.windows().reversed().stream()
                .filter(window -> window.from().isBefore(at))
                .findFirst()
                .map(WindowStatus::to)
                .filter(to -> to.isBefore(at))
                .filter(to -> archive.losses().stream()
                        .allMatch(listed -> listed.restoreTo().isBefore(to)))
                .map(to -> new LossStatus(to, LossStatus.RESET, 0, List.of()));
    }

    private String undone(Instant time) {
        return LossAdvice.isUndone(time, status) ? " (the set's data has been replaced since)" : "";
    }

    private RestorePoint point(ArchiveChoice.Until until, String description) {
        return new RestorePoint(
                new BootstrapSpec(null, new ArchiveChoice(store, archive.path(), until)), archive.path(), description);
    }

    private static String list(Stream<String> items) {
        String text = items.collect(Collectors.joining(", "));
        return text.isEmpty() ? "none" : text;
    }
}
