package io.redisreplicaset.datanode.server;

import io.netty.util.internal.logging.InternalLoggerFactory;
import io.netty.util.internal.logging.JdkLoggerFactory;
import io.redisreplicaset.datanode.command.Release;
import io.redisreplicaset.datanode.command.all.AllCommands;
import io.redisreplicaset.datanode.config.ConfigException;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.memory.MemoryRefusedException;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntSupplier;

/// `rrs-node`: parse, run, end. Every error at start is one line on standard error, and exit code 1.
public final class DataNodeMain {
    private static final int START_FAILED = 1;

    /// The engine met a fault of its own and stopped rather than to guess.
    private static final int FAULT = 70;

    /// Scripts make values that are nested a thousand times, and turn them into text level by level. The system gives
    /// memory only for what is used of it.
    private static final long STACK_BYTES = 16L << 20;

    private DataNodeMain() {}

    public static void main(String[] arguments) {
        List<String> words = List.of(arguments);
        if (words.contains("-h") || words.contains("--help")) {
            System.out.println(CommandLine.usage(words));
            return;
        }
        if (words.contains("-v") || words.contains("--version")) {
            System.out.println("rrs-node " + Release.ours() + " (speaks as Redis " + Release.REDIS_COMPATIBLE
                    + "), Java " + Runtime.version());
            return;
        }
        // Or Netty looks through all jars for three libraries that are not there.
        InternalLoggerFactory.setDefaultFactory(JdkLoggerFactory.INSTANCE);
        // The loop, the log and the admin port end with the process; nothing is left to unwind.
        Thread owner = new Thread(null, () -> Runtime.getRuntime().halt(run(words)), "owner", STACK_BYTES);
        owner.setUncaughtExceptionHandler((_, fault) -> haltOver(fault));
        owner.start();
        prepareMeanwhile();
    }

    /// The first use of each of these takes tens of milliseconds. The owner needs them after it has started Netty.
    private static void prepareMeanwhile() {
        int _ = new SecureRandom().nextInt();
        long _ = Memory.limitOfSystem();
        var _ = AllCommands.known();
        String _ = LogWriter.now();
    }

    /// Left to the JVM, a process whose owner has died ends with code 0, or lives on and serves nobody.
    private static void haltOver(Throwable fault) {
        try {
            StackTraceText.lines(fault).forEach(System.err::println);
        } finally {
            Runtime.getRuntime().halt(FAULT);
        }
    }

    private static int run(List<String> arguments) {
        CommandLine line;
        DataNode node;
        try {
            line = CommandLine.parse(arguments);
            if (line.settings().isOn(Directives.DAEMONIZE)
                    && !Daemon.isThisProcess()
                    && !Systemd.of(line.settings()).supervises()) {
                return Daemon.start(arguments) ? 0 : START_FAILED;
            }
            PasswordFile.apply(System.getenv(PasswordFile.VARIABLE), line.settings());
            node = DataNode.open(line);
        } catch (ConfigException | IOException | IllegalArgumentException | MemoryRefusedException refused) {
            System.err.println(CommandLine.program(arguments) + ": " + refused.getMessage());
            return START_FAILED;
        }
        Daemon.started();
        return exitCode(node::run, node::die);
    }

    /// An error, such as a lack of buffers, is a fault too: a JVM whose last thread ends by one would exit with 0.
    static int exitCode(IntSupplier node, Consumer<Throwable> lastWords) {
        try {
            return node.getAsInt();
        } catch (RuntimeException | Error fault) {
            lastWords.accept(fault);
            return FAULT;
        }
    }
}
