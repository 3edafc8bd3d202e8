package io.redisreplicaset.operator.plugin;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.redisreplicaset.operator.api.ArchiveStatus;
import io.redisreplicaset.operator.api.BackupPolicy;
import io.redisreplicaset.operator.api.BackupStore;
import io.redisreplicaset.operator.api.BackupSubject;
import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.SetStatus;
import io.redisreplicaset.operator.api.ShardSpec;
import io.redisreplicaset.operator.archive.ArchiveText;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;

/// `kubectl rrs archive SET`: prints what can be restored from a set's continuous archive, and how.
@Command(name = "archive", description = "Lists the times and flushes to which the set's archive can be restored.")
final class ArchiveListCommand extends PluginCommand {
    @Override
    int run(TargetSet target) throws PluginException {
        List<String> lines = switch (target) {
            case TargetSet.Single single ->
                lines(single.resource(), single.resource().getStatus());
            case TargetSet.Sharded sharded ->
                lines(sharded.resource(), sharded.resource().getStatus());
        };
        lines.forEach(this::print);
        return 0;
    }

    static List<String> lines(BackupSubject set, SetStatus status) throws PluginException {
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
        lines.addAll(ArchiveText.lines(archive.windows(), archive.flushes()));
        if (archive.flushes().size() == ArchiveStatus.MAX_FLUSHES
                || archive.windows().size() == ArchiveStatus.MAX_WINDOWS) {
            lines.add("These are only the latest; rrs archive list reads all from the store.");
        }
        archive.end().ifPresent(end -> lines.addAll(example(archive, policy.store(), end)));
        return lines;
    }

    private static List<String> example(ArchiveStatus archive, BackupStore store, Instant end) {
        String until = archive.flushes().isEmpty()
                ? "{time: \"" + end + "\"}"
                : "{beforeFlush: " + archive.flushes().getLast().id() + "}  # the last one listed; check its time";
        return List.of(
                "",
                "To restore, create a new set with:",
                "  bootstrap:",
                "    fromArchive:",
                "      store: " + new JsonMapper().valueToTree(store),
                "      path: " + archive.path(),
                "      until: " + until);
    }
}
