package io.redisreplicaset.datanode.server;

import io.netty.util.internal.logging.InternalLoggerFactory;
import io.netty.util.internal.logging.JdkLoggerFactory;
import io.redisreplicaset.datanode.check.CheckCommand;
import io.redisreplicaset.datanode.config.ConfigException;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.memory.MemoryRefusedException;
import io.redisreplicaset.datanode.resp.ServerVersion;
import io.redisreplicaset.datanode.server.files.PasswordFile;
import io.redisreplicaset.datanode.server.process.Daemon;
import io.redisreplicaset.datanode.server.process.StackTraceText;
import io.redisreplicaset.datanode.server.process.Systemd;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntSupplier;

/// The entry point of `rrs-node`. Every startup error prints one line to stderr and exits with code 1.
public final class DataNodeMain {
    private static final int START_FAILED = 1;

    /// The process exits with this code after a fatal internal error.
    private static final int FAULT = 70;

    /// The main thread's stack size. Scripts can nest values 1,000 deep, and those are serialized recursively. The OS
    /// commits only the stack pages in use.
    private static final long STACK_BYTES = 16L << 20;

    private DataNodeMain() {}

    public static void main(String[] arguments) {
        List<String> words = List.of(arguments);
        if (words.contains("-h") || words.contains("--help")) {
            System.out.println(isCheck(words) ? CheckCommand.usage() : CommandLine.usage(words));
            return;
        }
        if (words.contains("-v") || words.contains("--version")) {
            System.out.println("rrs-node " + ServerVersion.ours() + " (speaks as Redis "
                    + ServerVersion.REDIS_COMPATIBLE + "), Java " + Runtime.version());
            return;
        }
        // Select JDK logging for Netty, which would otherwise search all jars for three absent logging libraries.
        InternalLoggerFactory.setDefaultFactory(JdkLoggerFactory.INSTANCE);
        // Halt the JVM as soon as `run` returns. The event loop, the log and the admin port need no further cleanup.
        Thread mainThread = new Thread(null, () -> Runtime.getRuntime().halt(run(words)), "main-loop", STACK_BYTES);
        mainThread.setUncaughtExceptionHandler((_, fault) -> haltOnError(fault));
        mainThread.start();
    }

    /// Halts after the main thread has died. By default the JVM would exit with code 0, or keep running without serving
    /// clients.
    private static void haltOnError(Throwable fault) {
        try {
            StackTraceText.lines(fault).forEach(System.err::println);
        } finally {
            Runtime.getRuntime().halt(FAULT);
        }
    }

    private static boolean isCheck(List<String> arguments) {
        return arguments.indexOf(CheckCommand.SWITCH) == 0;
    }

    private static int run(List<String> arguments) {
        if (isCheck(arguments)) {
            return CheckCommand.run(arguments.subList(1, arguments.size()), System.getenv(), System.out, System.err);
        }
        DataNode node;
        try {
            if (arguments.indexOf(RestoreTest.SWITCH) == 0) {
                node = DataNode.open(RestoreTest.Request.parse(arguments.subList(1, arguments.size())));
            } else {
                CommandLine line = CommandLine.parse(arguments);
                if (line.settings().isOn(Directives.DAEMONIZE)
                        && !Daemon.isThisProcess()
                        && !Systemd.of(line.settings()).supervises()) {
                    return Daemon.start(DataNodeMain.class, arguments) ? 0 : START_FAILED;
                }
                PasswordFile.apply(System.getenv(PasswordFile.VARIABLE), line.settings());
                node = DataNode.open(line);
            }
        } catch (ConfigException | IOException | IllegalArgumentException | MemoryRefusedException refused) {
            System.err.println(CommandLine.program(arguments) + ": " + refused.getMessage());
            return START_FAILED;
        }
        Daemon.started();
        return exitCode(node::run, node::logFatal);
    }

    /// Runs the node and returns its exit code. It also catches an `Error` such as OutOfMemoryError. Uncaught, that
    /// would kill the last thread, and the JVM would exit with code 0.
    static int exitCode(IntSupplier node, Consumer<Throwable> onFatal) {
        try {
            return node.getAsInt();
        } catch (RuntimeException | Error fault) {
            onFatal.accept(fault);
            return FAULT;
        }
    }
}
