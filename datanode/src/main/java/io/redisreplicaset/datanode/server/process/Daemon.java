package io.redisreplicaset.datanode.server.process;

import io.redisreplicaset.datanode.config.ConfigException;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Implements `daemonize yes`. A JVM can't fork, so the program starts a copy of itself in a new session.
///
/// The parent waits until the child listens. A port conflict is therefore reported on the terminal and in the exit
/// code, not only in the log.
public final class Daemon {
    /// The system property that marks the background process.
    private static final String PROPERTY = "rrs.daemon";

    /// The byte that the child writes last to stderr to signal a successful start. It occurs in no message.
    private static final int STARTED = 0;

    private static final Path SETSID = Path.of("/usr/bin/setsid");

    private Daemon() {}

    public static boolean isThisProcess() {
        return Boolean.getBoolean(PROPERTY);
    }

    /// Starts the background process and forwards its stderr.
    ///
    /// @return whether the process is listening
    public static boolean start(Class<?> mainClass, List<String> arguments) throws IOException, ConfigException {
        if (arguments.getFirst().equals("-")) {
            throw new ConfigException("daemonize yes: expected the configuration in a file, got it on standard input");
        }
        List<String> command = new ArrayList<>();
        command.add(Files.isExecutable(SETSID) ? SETSID.toString() : "nohup");
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        command.addAll(List.of("-D" + PROPERTY + "=true", "-cp", System.getProperty("java.class.path")));
        command.add(mainClass.getName());
        command.addAll(arguments);
        Process process = new ProcessBuilder(command)
                .redirectInput(new File("/dev/null"))
                .redirectOutput(Redirect.DISCARD)
                .start();
        byte[] stderr = process.getErrorStream().readAllBytes();
        boolean hasStarted = stderr.length > 0 && stderr[stderr.length - 1] == STARTED;
        System.err.write(stderr, 0, hasStarted ? stderr.length - 1 : stderr.length);
        System.err.flush();
        return hasStarted;
    }

    /// Called once this process listens. A background process signals its waiting parent to exit.
    public static void started() {
        if (isThisProcess()) {
            System.err.write(STARTED);
            System.err.close();
        }
    }
}
