package io.redisreplicaset.datanode.check;

import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.family.AllCommands;
import io.redisreplicaset.datanode.command.spec.CommandSpec;
import io.redisreplicaset.datanode.modules.AbsentFeature;
import io.redisreplicaset.datanode.text.Ascii;
import java.util.Set;
import java.util.regex.Pattern;

/// Finds the commands that a source has run and this server lacks. The statistics do not show options.
final class CommandStatsCheck {
    private static final Pattern CALLED = Pattern.compile("(?m)^cmdstat_([^:\\s]+):calls=([1-9]\\d*)");

    /// What nodes and administrators send to move slots. The operator does that here, so no application misses them.
    private static final Set<String> RESHARDING = Set.of(
            "cluster|cancelslotmigrations",
            "cluster|flushslot",
            "cluster|getslotmigrations",
            "cluster|migrateslots",
            "cluster|migration",
            "cluster|syncslots",
            "trimslots");

    private CommandStatsCheck() {}

    /// Adds a finding for each unsupported command in the statistics.
    ///
    /// @param info the reply to `INFO commandstats`
    static void run(String info, Findings findings) {
        CommandTable table = AllCommands.table();
        CALLED.matcher(Ascii.lowerCase(info))
                .results()
                .filter(called -> !RESHARDING.contains(called.group(1)) && !isKnown(called.group(1), table))
                .map(called -> describe(called.group(1), called.group(2)))
                .sorted()
                .forEachOrdered(line -> findings.add(Findings.Kind.COMMAND, line));
    }

    private static String describe(String name, String calls) {
        return "'" + name + "' is not supported (calls: " + calls + ")"
                + AbsentFeature.ofCommand(name.split("\\|", 2)[0])
                        .map(feature -> ": " + feature.refusal())
                        .orElse("");
    }

    private static boolean isKnown(String name, CommandTable table) {
        String[] words = name.split("\\|", 2);
        CommandSpec spec = table.named(words[0]);
        return spec != null && (words.length == 1 || spec.subcommands().isEmpty() || spec.subcommand(words[1]) != null);
    }
}
