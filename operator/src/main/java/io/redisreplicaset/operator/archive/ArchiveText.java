package io.redisreplicaset.operator.archive;

import io.redisreplicaset.operator.api.ArchiveStatus;
import io.redisreplicaset.operator.text.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// Formats the windows and flushes of an archive for a terminal.
public final class ArchiveText {
    private ArchiveText() {}

    public static List<String> lines(
            List<ArchiveStatus.WindowStatus> windows, List<ArchiveStatus.FlushStatus> flushes) {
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
        return lines;
    }

    private static String command(ArchiveStatus.FlushStatus flush) {
        return flush.shards().isEmpty()
                ? flush.command()
                : flush.shards().stream()
                        .map(Object::toString)
                        .collect(Collectors.joining(", ", flush.command() + " on shards ", ""));
    }
}
