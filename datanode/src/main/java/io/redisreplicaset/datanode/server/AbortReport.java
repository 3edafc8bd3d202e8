package io.redisreplicaset.datanode.server;

import io.redisreplicaset.datanode.engine.ProcessExit;

/// SIGABRT: somebody wants to know where a node hangs, and wants it gone. Nothing is saved.
final class AbortReport {
    /// What a shell tells of a process that this signal has ended.
    private static final int EXIT_CODE = 134;

    private AbortReport() {}

    /// Runs on the thread that takes signals, so it does not need the owner.
    static void writeAndHalt(LogWriter log, ProcessExit exit) {
        log.warning("The node has crashed by signal 6 (SIGABRT). Its threads were here:");
        Thread.getAllStackTraces().forEach((thread, frames) -> {
            log.raw("thread " + thread.getName() + ", " + thread.getState());
            for (StackTraceElement frame : frames) {
                log.raw("\tat " + frame);
            }
        });
        exit.halt(EXIT_CODE);
    }
}
