package io.redisreplicaset.operator.app;

import io.redisreplicaset.operator.api.RecipientSyntax;
import io.redisreplicaset.operator.archiver.ArchiveCommand;
import io.redisreplicaset.operator.failure.PlainReason;
import io.redisreplicaset.operator.local.LocalCommand;
import io.redisreplicaset.operator.plugin.KubectlCommand;
import io.redisreplicaset.operator.transfer.TransferCommand;
import java.io.PrintWriter;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Function;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// The entry point of the operator's jar: the `rrs` command and its subcommands.
@Command(
        name = "rrs",
        description = "Runs replicated Redis-protocol servers, as a Kubernetes operator or on this machine.",
        mixinStandardHelpOptions = true,
        versionProvider = RrsVersion.class,
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {
            LocalCommand.class,
            OperatorCommand.class,
            TransferCommand.class,
            ArchiveCommand.class,
            VersionCommand.class,
            HelpCommand.class
        })
public final class RrsMain implements Callable<Integer> {
    private static final int WRONG_USAGE = 2;
    private static final int HELP_COLUMNS = 100;

    /// System property set by the `kubectl-rrs` launcher to select kubectl plugin mode.
    private static final String AS_PLUGIN = "rrs.kubectl";

    /// System property that `logback.xml` reads.
    private static final String LIBRARY_LOG_LEVEL = "rrs.library.log";

    @Spec
    private CommandSpec spec = CommandSpec.create();

    private RrsMain() {}

    public static void main(String[] arguments) {
        System.exit(Boolean.getBoolean(AS_PLUGIN) ? runPlugin(arguments) : line().execute(arguments));
    }

    private static int runPlugin(String[] arguments) {
        // The plugin reports its own failures. A library's warning would end up in the output, such as a key's value.
        System.getProperties().putIfAbsent(LIBRARY_LOG_LEVEL, "off");
        return pluginLine()
                .execute(KubectlCommand.commandFirst(List.of(arguments)).toArray(String[]::new));
    }

    /// Prints the usage if no subcommand is given.
    @Override
    public Integer call() {
        spec.commandLine().usage(spec.commandLine().getErr());
        return WRONG_USAGE;
    }

    /// Builds the picocli command line of `rrs`.
    public static CommandLine line() {
        return line(new RrsMain(), RrsMain::reason);
    }

    /// The command line of `kubectl rrs`.
    static CommandLine pluginLine() {
        CommandLine line = line(new KubectlCommand(), KubectlCommand::reason);
        line.getCommandSpec().versionProvider(new RrsVersion());
        // A Redis key or value may start with @, so disable picocli's @file expansion.
        return line.setExpandAtFiles(false);
    }

    private static CommandLine line(Object command, Function<Throwable, String> reason) {
        return new CommandLine(command)
                .setUsageHelpWidth(HELP_COLUMNS)
                .setParameterExceptionHandler(RrsMain::explain)
                .setExecutionExceptionHandler((failure, line, parsed) -> {
                    line.getErr().println(line.getCommandSpec().qualifiedName() + ": " + reason.apply(failure));
                    return line.getCommandSpec().exitCodeOnExecutionException();
                });
    }

    /// Prints a usage error as one line. The full help would scroll it off the screen.
    private static int explain(ParameterException wrong, String[] arguments) {
        CommandLine line = wrong.getCommandLine();
        PrintWriter err = line.getErr();
        String name = line.getCommandSpec().qualifiedName();
        String message = String.valueOf(wrong.getMessage()).lines().findFirst().orElse("");
        err.println(
                name + ": " + (RecipientSyntax.mayHavePrivateKey(message) ? "an argument is a private key" : message)
                        + ". See " + name + " --help");
        return WRONG_USAGE;
    }

    /// Returns the root cause's message. The wrapping exceptions only show where it was caught.
    private static String reason(Throwable failure) {
        Throwable innermost = failure;
        while (innermost.getCause() != null) {
            innermost = innermost.getCause();
        }
        return PlainReason.of(innermost);
    }
}
