package io.redisreplicaset.operator.archiver;

import picocli.CommandLine.Command;
import picocli.CommandLine.ScopeType;

/// The `rrs archive` command.
@Command(
        name = "archive",
        description = "Writes, lists, verifies, restores and removes continuous archives.",
        mixinStandardHelpOptions = true,
        scope = ScopeType.INHERIT,
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {
            WriteCommand.class,
            ListCommand.class,
            VerifyCommand.class,
            RestoreCommand.class,
            RemoveCommand.class
        })
public final class ArchiveCommand {
    private ArchiveCommand() {}
}
