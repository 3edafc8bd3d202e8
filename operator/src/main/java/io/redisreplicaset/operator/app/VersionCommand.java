package io.redisreplicaset.operator.app;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/// The `rrs version` subcommand: prints the versions of rrs and Java.
@Command(name = "version", description = "Prints the versions of rrs and Java.", mixinStandardHelpOptions = true)
final class VersionCommand implements Runnable {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public void run() {
        spec.commandLine().getOut().println("rrs " + RrsVersion.text() + ", Java " + Runtime.version());
    }
}
