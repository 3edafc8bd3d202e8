package io.redisreplicaset.datanode.server;

import io.redisreplicaset.datanode.config.ConfigException;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// `daemonize yes`. A JVM can't fork, so the program starts itself once more, in a session of its own.
///
/// The first process waits until the second one listens. A port that is taken is therefore told on the terminal, with
/// an exit code, and not only in a log.
final class Daemon {
    /// Set for the process in the background.
    private static final String PROPERTY = "rrs.daemon";

    /// The last byte on the standard error of a process that has started. No message has it.
    private static final int STARTED = 0;

    private static final Path SETSID = Path.of("/usr/bin/setsid");

    private Daemon() {}

    static boolean isThisProcess() {
        return Boolean.getBoolean(PROPERTY);
    }

    /// Starts the process in the background, and passes on what it complains of.
    ///
    /// @return whether it listens
    static boolean start(List<String> arguments) throws IOException, ConfigException {
        if (arguments.getFirst().equals("-")) {
            throw new ConfigException("daemonize yes: wanted the configuration in a file, got it on standard input");
        }
        List<String> command = new ArrayList<>();
        command.add(Files.isExecutable(SETSID) ? SETSID.toString() : "nohup");
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        command.addAll(List.of("-D" + PROPERTY + "=true", "-cp", System.getProperty("java.class.path")));
        command.add(DataNodeMain.class.getName());
        command.addAll(arguments);
        Process process = new ProcessBuilder(command)
                .redirectInput(new File("/dev/null"))
                .redirectOutput(Redirect.DISCARD)
                .start();
        byte[] said = process.getErrorStream().readAllBytes();
        boolean hasStarted = said.length > 0 && said[said.length - 1] == STARTED;
        System.err.write(said, 0, hasStarted ? said.length - 1 : said.length);
        System.err.flush();
        return hasStarted;
    }

    /// This process listens. If it is the one in the background, the one that waits for it may end.
    static void started() {
        if (isThisProcess()) {
            System.err.write(STARTED);
            System.err.close();
        }
    }
}
