package io.redisreplicaset.operator.local;

import io.redisreplicaset.operator.failure.PlainReason;
import io.redisreplicaset.operator.topology.model.NodeFailure;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Supervises one data node: a child process that is restarted whenever it exits, until the node is deleted.
///
/// ```
///   start ──► RUNNING ──exits──► backoff ──► RUNNING …        delete: SIGTERM, SIGKILL on timeout ──► gone
/// ```
/// Supervision runs on a dedicated virtual thread. Thread-safe.
final class NodeProcess {
    /// A wrapper that ignores SIGHUP and SIGINT. The terminal signals the whole process group, so Ctrl-C would
    /// otherwise stop the nodes in the wrong order.
    private static final List<String> IGNORE_TERMINAL_SIGNALS =
            List.of("/bin/sh", "-c", "trap '' HUP INT; exec \"$@\"", "rrs-node");

    /// A process killed by a signal has the exit code 128 + the signal number.
    private static final int SIGNALS = 128;

    /// The exit code of a node that failed to start and logged the reason.
    private static final int REFUSED = 1;

    private final Command command;
    private final Consumer<String> onFailure;
    private final Runnable onChange;
    private final NodeLog log;
    private final CountDownLatch deleted = new CountDownLatch(1);
    private final CountDownLatch gone = new CountDownLatch(1);
    private volatile @Nullable Process process;
    /// The process that passed the readiness probe. Not a boolean, so that a late probe result cannot mark a
    /// restarted process as ready.
    private volatile @Nullable Process ready;
    private volatile Optional<NodeFailure> lastFailure = Optional.empty();

    /// The command line, paths and ports with which a data node's process starts.
    ///
    /// @param words the program and its arguments
    /// @param revision the spec revision that the node was created from
    record Command(String name, List<String> words, Path disk, Path log, int port, int adminPort, String revision) {
        Command {
            words = List.copyOf(words);
        }
    }

    /// @param onFailure receives a one-line message when the node crashes or fails to start
    /// @param onChange called when the process starts, exits or changes readiness
    NodeProcess(Command command, Consumer<String> onFailure, Runnable onChange) {
        this.command = command;
        this.log = new NodeLog(command.log());
        this.onFailure = onFailure;
        this.onChange = onChange;
    }

    void start() {
        Thread.ofVirtual().name("node-" + command.name()).start(this::supervise);
        Thread.ofVirtual().name("probe-" + command.name()).start(this::probe);
    }

    Command command() {
        return command;
    }

    boolean isReady() {
        Process running = process;
        return running != null && running.equals(ready) && running.isAlive();
    }

    /// Returns why the node is not running; empty once it has been ready again.
    Optional<NodeFailure> lastFailure() {
        return isReady() ? Optional.empty() : lastFailure;
    }

    boolean isDeleting() {
        return deleted.getCount() == 0;
    }

    boolean isGone() {
        return gone.getCount() == 0;
    }

    /// Returns the PID of the running process, or 0 if there is none.
    int pid() {
        Process running = process;
        return running == null || !running.isAlive() ? 0 : (int) running.pid();
    }

    Optional<ProcessHandle> handle() {
        return Optional.ofNullable(process).filter(Process::isAlive).map(Process::toHandle);
    }

    /// An id that changes with every restart: the PID.
    String incarnation() {
        Process running = process;
        return running == null ? "" : String.valueOf(running.pid());
    }

    /// Sends SIGTERM, then SIGKILL if the process is still alive after `grace`.
    void delete(Duration grace) {
        if (isDeleting()) {
            return;
        }
        deleted.countDown();
        Thread.ofVirtual().name("end-" + command.name()).start(() -> end(grace));
    }

    /// Terminates the current process. A process that is still being spawned is terminated by `runOnce` instead.
    private void end(Duration grace) {
        signal(Process::destroy);
        try {
            if (!gone.await(grace.toMillis(), TimeUnit.MILLISECONDS)) {
                signal(Process::destroyForcibly);
            }
        } catch (InterruptedException wanted) {
            signal(Process::destroyForcibly);
        }
    }

    private void signal(Consumer<Process> how) {
        Process running = process;
        if (running != null) {
            how.accept(running);
        }
    }

    void awaitEnd() throws InterruptedException {
        gone.await();
    }

    private void supervise() {
        RestartBackoff pause = RestartBackoff.NONE;
        try {
            while (!isDeleting()) {
                long began = System.nanoTime();
                runOnce();
                ready = null;
                onChange.run();
                pause = pause.after(Duration.ofNanos(System.nanoTime() - began));
                boolean _ = deleted.await(pause.length().toMillis(), TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException wanted) {
            signal(Process::destroyForcibly);
        } finally {
            gone.countDown();
            onChange.run();
        }
    }

    private void runOnce() throws InterruptedException {
        try {
            DurableFiles.createDirectories(command.disk());
            log.rotateIfLarger(NodeLog.MAX_BYTES);
            List<String> words = new ArrayList<>(IGNORE_TERMINAL_SIGNALS);
            words.addAll(command.words());
            Process started = new ProcessBuilder(words)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(log.file()))
                    .start();
            process = started;
            if (isDeleting()) {
                started.destroy();
            }
            onChange.run();
            int code = started.waitFor();
            if (!isDeleting() && code != 0) {
                String sentence = command.name() + " exited with " + how(code);
                lastFailure = Optional.of(new NodeFailure(sentence, code < SIGNALS));
                onFailure.accept(sentence + "; restarting it");
            }
        } catch (IOException failed) {
            String sentence = command.name() + " could not be started: " + PlainReason.of(failed);
            lastFailure = Optional.of(new NodeFailure(sentence, false));
            onFailure.accept(sentence);
        }
    }

    private String how(int code) {
        if (code > SIGNALS) {
            return "signal " + (code - SIGNALS);
        }
        // Quote the last log line if the node refused to start, because it prints the reason there.
        return "code " + code
                + (code == REFUSED ? log.lastLine().map(line -> ": " + line).orElse("") : "; see " + log.path());
    }

    private void probe() {
        int failures = 0;
        try {
            while (!isGone()) {
                rotateLog();
                Process asked = process;
                boolean wasReady = isReady();
                boolean answer = asked != null && ReadinessProbe.isReady(command.adminPort());
                failures = answer ? 0 : failures + 1;
                ready = answer || (wasReady && failures < ReadinessProbe.FAILURES) ? asked : null;
                boolean isReady = isReady();
                if (isReady && !wasReady) {
                    lastFailure = Optional.empty();
                }
                if (isReady != wasReady) {
                    onChange.run();
                }
                boolean _ = gone.await(
                        isReady ? ReadinessProbe.PERIOD.toMillis() : ReadinessProbe.PERIOD.toMillis() / 10,
                        TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException wanted) {
            Thread.currentThread().interrupt();
        }
    }

    private void rotateLog() {
        try {
            log.rotateIfLarger(NodeLog.MAX_BYTES);
        } catch (IOException full) {
            // Ignore: log rotation is retried before the next probe.
        }
    }
}
