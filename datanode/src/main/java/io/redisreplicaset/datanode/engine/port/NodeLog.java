package io.redisreplicaset.datanode.engine.port;

/// Where the engine's log lines go. Implementations may be called from any thread and never block for long.
public interface NodeLog {
    /// The values of `loglevel`, most verbose first.
    enum Level {
        DEBUG,
        VERBOSE,
        NOTICE,
        WARNING
    }

    void log(Level level, String line);

    /// Logs a message from a script's `redis.log` call.
    ///
    /// @param level 0 (debug) to 3 (warning)
    default void ofScript(int level, String line) {
        log(Level.values()[level], line);
    }

    default void notice(String line) {
        log(Level.NOTICE, line);
    }

    default void warning(String line) {
        log(Level.WARNING, line);
    }

    default void verbose(String line) {
        log(Level.VERBOSE, line);
    }
}
