package io.redisreplicaset.datanode.engine.state;

import io.redisreplicaset.datanode.command.FunctionControl;
import io.redisreplicaset.datanode.engine.limits.MemoryLimits;
import io.redisreplicaset.datanode.engine.port.Clock;
import io.redisreplicaset.datanode.engine.port.NodeLog;
import io.redisreplicaset.datanode.persistence.rdb.KeyWriter;
import io.redisreplicaset.datanode.persistence.rdb.LibrariesPayload;
import io.redisreplicaset.datanode.persistence.rdb.RdbFormatException;
import io.redisreplicaset.datanode.script.FunctionEngine;
import io.redisreplicaset.datanode.script.FunctionLibraries;
import io.redisreplicaset.datanode.script.ScriptFailure;
import io.redisreplicaset.datanode.script.ScriptKilledException;
import io.redisreplicaset.datanode.script.lua.Meter;
import org.jspecify.annotations.Nullable;

/// This node's function libraries (FUNCTION LOAD), which are saved in RDB files and replicated.
public final class Functions implements FunctionControl {
    /// The time limit for loading a library, which blocks all clients and should only register functions.
    private static final long LOADING_NANOS = 500_000_000L;

    /// The longer time limit for a replicated or saved library, which must also load on a slower machine.
    private static final long LOADING_AGAIN_NANOS = 20 * LOADING_NANOS;

    private final Clock clock;
    private final NodeLog log;
    private final MemoryLimits limits;
    private FunctionLibraries libraries = blank();
    private @Nullable FunctionEngine engine;
    private Runnable whileRunning = () -> {};
    private boolean isLoading;
    private long loadingEndsNanos;

    public Functions(Clock clock, NodeLog log, MemoryLimits limits) {
        this.clock = clock;
        this.log = log;
        this.limits = limits;
    }

    /// Sets the callback that supervises running functions.
    ///
    /// @param task called periodically while a function runs; it may abort the function
    public void whileRunning(Runnable task) {
        whileRunning = task;
    }

    /// The Lua engine for functions. Created lazily, because many nodes never load a library.
    public FunctionEngine engine() {
        FunctionEngine present = engine;
        if (present == null) {
            present = new FunctionEngine(new Watch(), log::ofScript, limits.newReplies(1024));
            engine = present;
        }
        return present;
    }

    /// The heap bytes used by the function engine, excluding the libraries.
    public long engineBytes() {
        FunctionEngine present = engine;
        return present == null ? 0 : present.ownBytes();
    }

    private final class Watch implements Meter.Watch {
        @Override
        public long allowance(long wanted) {
            return limits.reservations().grantToScript(wanted);
        }

        @Override
        public void working() {
            if (!isLoading) {
                whileRunning.run();
            } else if (clock.nanos() - loadingEndsNanos > 0) {
                throw new ScriptKilledException();
            }
        }
    }

    // ---- Loading and replacing function libraries

    @Override
    public FunctionLibraries libraries() {
        return libraries;
    }

    /// Creates an empty set of libraries, which stays invisible until it is passed to `adopt`.
    public FunctionLibraries blank() {
        return new FunctionLibraries();
    }

    @Override
    public void adopt(FunctionLibraries others) {
        libraries = others;
    }

    @Override
    public String load(byte[] source, boolean replaces, boolean isReplicated) {
        beginLoading(isReplicated ? LOADING_AGAIN_NANOS : LOADING_NANOS);
        try {
            return engine().load(source, libraries, replaces);
        } finally {
            endLoading();
        }
    }

    @Override
    public FunctionLibraries restored(byte[] payload, boolean isUrgent) throws RdbFormatException {
        FunctionLibraries restored = blank();
        try {
            LibrariesPayload.read(payload, source -> {
                beginLoading(isUrgent ? LOADING_NANOS : LOADING_AGAIN_NANOS);
                engine().load(source, restored, false);
            });
            return restored;
        } finally {
            endLoading();
        }
    }

    private void beginLoading(long maxNanos) {
        isLoading = true;
        loadingEndsNanos = clock.nanos() + maxNanos;
    }

    private void endLoading() {
        isLoading = false;
        limits.reservations().scriptIsOver();
    }

    // ---- Writing and reading function libraries in RDB files

    /// Writes all function libraries after the RDB header.
    public void write(KeyWriter writer) {
        libraries.all().forEach(library -> writer.library(library.source().bytes()));
    }

    /// Loads a function library from an RDB.
    ///
    /// @param offset the RDB position at which the library ends
    /// @throws RdbFormatException the library cannot be loaded
    public void read(byte[] source, FunctionLibraries into, boolean replaces, long offset) throws RdbFormatException {
        beginLoading(LOADING_AGAIN_NANOS);
        try {
            engine().load(source, into, replaces);
        } catch (ScriptFailure refused) {
            throw new RdbFormatException(offset, "a loadable function library", refused.text());
        } finally {
            endLoading();
        }
    }
}
