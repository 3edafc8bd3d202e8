package io.redisreplicaset.datanode.server.sentinel;

import io.redisreplicaset.datanode.engine.port.NodeLog;
import io.redisreplicaset.datanode.linux.PlainReason;
import io.redisreplicaset.datanode.sentinel.SentinelMachine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/// Runs a Sentinel's scripts as child processes. Each is started and awaited on its own thread, so a slow start cannot
/// delay a failover. `SentinelMachine` limits their number.
final class ScriptProcesses {
    /// The exit code reported for a script that failed to start. This code prevents a retry.
    private static final int NOT_STARTED = 2;

    private final Path directory;
    private final Executor mainThread;
    private final NodeLog log;
    private final Supplier<SentinelMachine> machine;
    private final Map<Long, Thread> waiters = new HashMap<>();

    ScriptProcesses(Path directory, Executor mainThread, NodeLog log, Supplier<SentinelMachine> machine) {
        this.directory = directory;
        this.mainThread = mainThread;
        this.log = log;
        this.machine = machine;
    }

    void start(long job, List<String> command) {
        waiters.put(job, Thread.ofPlatform().daemon().name("script").start(() -> {
            int code = run(job, command);
            mainThread.execute(() -> {
                waiters.remove(job);
                machine.get().scriptEnded(job, code);
            });
        }));
    }

    void kill(long job) {
        Objects.requireNonNull(waiters.get(job)).interrupt();
    }

    private int run(long job, List<String> command) {
        List<String> words = new ArrayList<>(command);
        words.set(0, directory.resolve(command.getFirst()).toString());
        Process process;
        try {
            process = new ProcessBuilder(words)
                    .directory(directory.toFile())
                    .inheritIO()
                    .start();
        } catch (IOException refused) {
            log.warning("Can't start the script " + command.getFirst() + ": " + PlainReason.of(refused));
            return NOT_STARTED;
        }
        mainThread.execute(() -> machine.get().scriptStarted(job, process.pid()));
        try {
            return process.waitFor();
        } catch (InterruptedException overdue) {
            return process.destroyForcibly().onExit().join().exitValue();
        }
    }
}
