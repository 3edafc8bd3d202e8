package io.redisreplicaset.operator.app;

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

/// `rrs`: everything that the operator's jar can be.
@Command(
        name = "rrs",
        description = "Keeps replicated Redis-protocol data alive: as a Kubernetes operator, or on this machine.",
        mixinStandardHelpOptions = true,
        versionProvider = RrsVersion.class,
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {
            LocalCommand.class,
            OperatorCommand.class,
            TransferCommand.class,
            VersionCommand.class,
            HelpCommand.class
        })
public final class RrsMain implements Callable<Integer> {
    private static final int WRONG_USAGE = 2;
    private static final int HELP_COLUMNS = 100;

    /// The property by which the launcher `kubectl-rrs` says that it is the one.
    private static final String AS_PLUGIN = "rrs.kubectl";

    @Spec
    private CommandSpec spec = CommandSpec.create();

    private RrsMain() {}

    public static void main(String[] arguments) {
        System.exit(
                Boolean.getBoolean(AS_PLUGIN)
                        ? pluginLine()
                                .execute(KubectlCommand.commandFirst(List.of(arguments))
                                        .toArray(String[]::new))
                        : line().execute(arguments));
    }

    /// Without a command there is nothing to do.
    @Override
    public Integer call() {
        spec.commandLine().usage(spec.commandLine().getErr());
        return WRONG_USAGE;
    }

    /// The command line, for whoever wants to run or to read it.
    public static CommandLine line() {
        return line(new RrsMain(), RrsMain::reason);
    }

    /// The command line of `kubectl rrs`.
    static CommandLine pluginLine() {
        CommandLine line = line(new KubectlCommand(), KubectlCommand::reason);
        line.getCommandSpec().versionProvider(new RrsVersion());
        // A key or a value may begin with @, and names no file then.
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

    /// One line, and not the whole help, which would scroll it away.
    private static int explain(ParameterException wrong, String[] arguments) {
        CommandLine line = wrong.getCommandLine();
        PrintWriter err = line.getErr();
        String name = line.getCommandSpec().qualifiedName();
        err.println(name + ": "
                + String.valueOf(wrong.getMessage()).lines().findFirst().orElse("") + ". See " + name + " --help");
        return WRONG_USAGE;
    }

    /// The innermost reason: what is wrapped around it says only where it was noticed.
    private static String reason(Throwable failure) {
        Throwable innermost = failure;
        while (innermost.getCause() != null) {
            innermost = innermost.getCause();
        }
        return PlainReason.of(innermost);
    }
}
