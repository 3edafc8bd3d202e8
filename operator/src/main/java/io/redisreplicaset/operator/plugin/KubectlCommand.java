package io.redisreplicaset.operator.plugin;

import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.ScopeType;

/// `kubectl rrs`
@Command(
        name = "kubectl rrs",
        description = "Shows and steers the RedisReplicaSets of a cluster. Options such as -n follow the command.",
        mixinStandardHelpOptions = true,
        scope = ScopeType.INHERIT,
        sortOptions = false,
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {
            StatusCommand.class,
            FailoversCommand.class,
            PromoteCommand.class,
            CutoverCommand.class,
            CliCommand.class,
            BundleCommand.class,
            HelpCommand.class
        })
public final class KubectlCommand {
    /// Why a command failed, in one line.
    public static String reason(Throwable failure) {
        return PluginProblem.words(failure);
    }
}
