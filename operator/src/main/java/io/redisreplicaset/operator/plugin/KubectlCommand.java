package io.redisreplicaset.operator.plugin;

import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.ScopeType;

/// `kubectl rrs`: the plugin's top-level command, which only dispatches to subcommands.
@Command(
        name = "kubectl rrs",
        description = "Inspects and manages the RedisReplicaSets and RedisShardedSets of a cluster.",
        mixinStandardHelpOptions = true,
        scope = ScopeType.INHERIT,
        sortOptions = false,
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {
            StatusCommand.class,
            FailoversCommand.class,
            PromoteCommand.class,
            RestartCommand.class,
            RevokeCommand.class,
            VerifyCommand.class,
            BackupCommand.class,
            ArchiveListCommand.class,
            RestoreCommand.class,
            CutoverCommand.class,
            TopCommand.class,
            CliCommand.class,
            BundleCommand.class,
            HelpCommand.class
        })
public final class KubectlCommand {
    /// The options of [PluginCommand], shared by all subcommands. Each takes a value.
    private static final List<String> GLOBAL_OPTIONS = List.of("-n", "--namespace", "--context", "--kubeconfig");

    /// Moves the subcommand to the front of the arguments, because kubectl's global options may precede it.
    public static List<String> commandFirst(List<String> arguments) {
        int at = 0;
        while (at < arguments.size() && GLOBAL_OPTIONS.stream().anyMatch(arguments.get(at)::startsWith)) {
            at += GLOBAL_OPTIONS.contains(arguments.get(at)) ? 2 : 1;
        }
        List<String> ordered = new ArrayList<>(arguments);
        if (at < arguments.size()) {
            ordered.addFirst(ordered.remove(at));
        }
        return ordered;
    }

    /// Why a command failed, in one line.
    public static String reason(Throwable failure) {
        return PluginException.messageOf(failure);
    }
}
