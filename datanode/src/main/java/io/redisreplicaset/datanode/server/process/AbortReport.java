package io.redisreplicaset.datanode.server.process;

import io.redisreplicaset.datanode.engine.port.ProcessExit;

/// Handles SIGABRT: logs a thread dump for diagnosing a hang, then halts without saving.
public final class AbortReport {
    /// The exit code that a shell reports for a process killed by SIGABRT.
    private static final int EXIT_CODE = 134;

    private AbortReport() {}

    /// Runs on the signal handler thread, so it works even if the main thread hangs.
    public static void writeAndHalt(LogWriter log, ProcessExit exit) {
        log.warning("The node has crashed by signal 6 (SIGABRT). Thread dump:");
        Thread.getAllStackTraces().forEach((thread, frames) -> {
            log.raw("thread " + thread.getName() + ", " + thread.getState());
            for (StackTraceElement frame : frames) {
                log.raw("\tat " + frame);
            }
        });
        exit.halt(EXIT_CODE);
    }
}
