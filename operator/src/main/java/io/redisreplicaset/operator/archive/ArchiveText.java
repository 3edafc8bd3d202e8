package io.redisreplicaset.operator.archive;

import io.redisreplicaset.operator.api.ArchiveStatus;
import io.redisreplicaset.operator.text.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// Formats the windows, flushes and losses of an archive for a terminal.
public final class ArchiveText {
    private ArchiveText() {}

    public static List<String> lines(
            List<ArchiveStatus.WindowStatus> windows,
            List<ArchiveStatus.FlushStatus> flushes,
            List<ArchiveStatus.LossStatus> losses) {
        List<String> lines = new ArrayList<>();
        lines.addAll(
                windows.isEmpty()
                        ? List.of("No time can be restored")
                        : Table.lines(
                                List.of("RESTORABLE FROM", "TO"),
                                windows.stream()
                                        .map(window -> List.of(
                                                window.from().toString(),
                                                window.to().toString()))
                                        .toList()));
        lines.add("");
        lines.addAll(
                flushes.isEmpty()
                        ? List.of("No flushes")
                        : Table.lines(
                                List.of("FLUSH", "TIME", "COMMAND"),
                                flushes.stream()
                                        .map(flush ->
                                                List.of(flush.id(), flush.time().toString(), command(flush)))
                                        .toList()));
        if (!losses.isEmpty()) {
            lines.add("");
            lines.addAll(Table.lines(
                    List.of("LAST TIME BEFORE A LOSS", "LOSS"),
                    losses.stream()
                            .map(loss -> List.of(loss.restoreTo().toString(), loss(loss)))
                            .toList()));
        }
        return lines;
    }

    private static String command(ArchiveStatus.FlushStatus flush) {
        return flush.shards().isEmpty() ? flush.command() : flush.command() + " on shards " + numbers(flush.shards());
    }

    /// Says what happened, such as "shard 2 restarted empty or with other data".
    static String loss(ArchiveStatus.LossStatus loss) {
        String subject = switch (loss.shards().size()) {
            case 0 -> "the set";
            case 1 -> "shard " + loss.shards().getFirst();
            default -> "shards " + numbers(loss.shards());
        };
        return loss.resets()
                ? subject + " restarted empty or with other data"
                : subject + " dropped " + loss.droppedBytes() + " bytes of the replication stream";
    }

    private static String numbers(List<Integer> shards) {
        return shards.stream().map(Object::toString).collect(Collectors.joining(", "));
    }
}
