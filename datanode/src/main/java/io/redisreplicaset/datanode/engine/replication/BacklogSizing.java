package io.redisreplicaset.datanode.engine.replication;

import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.engine.limits.MemoryUse;
import io.redisreplicaset.datanode.engine.port.Environment;
import io.redisreplicaset.datanode.replication.ReplicationStream;
import io.redisreplicaset.datanode.replication.backlog.Backlog;
import io.redisreplicaset.datanode.replication.backlog.BacklogLimits;
import java.util.OptionalLong;

/// Sizes the backlog by the settings and the memory limit, and logs when the disk fails or returns.
final class BacklogSizing {
    /// How many steps of shrinking the backlog run per timer tick. A backlog that grew for a slow replica is freed a
    /// little at a time.
    private static final int TRIMS_PER_TICK = 10;

    private static final int MEMORY_DIVISOR = 128;
    private static final long MAX_MEMORY_BYTES = 32L << 20;
    private static final int DISK_FACTOR = 4;
    private static final long MIN_DISK_BYTES = 2L << 30;
    private static final long MAX_DISK_BYTES = 16L << 30;
    private static final long MAX_UNWRITTEN_BYTES = 256L << 20;

    private final Environment env;
    private final MemoryUse memoryUse;
    private final ReplicationStream stream;
    private final Backlog backlog;
    private String loggedError = "";

    BacklogSizing(Environment env, MemoryUse memoryUse, ReplicationStream stream, Backlog backlog) {
        this.env = env;
        this.memoryUse = memoryUse;
        this.stream = stream;
        this.backlog = backlog;
    }

    void tick(long sendingBytes, long nowNanos) {
        long memoryBytes = memoryBytes();
        for (int i = 0; i < TRIMS_PER_TICK; i++) {
            stream.capacity(memoryBytes);
        }
        backlog.tick(diskLimits(sendingBytes), nowNanos);
        if (!backlog.diskError().equals(loggedError)) {
            loggedError = backlog.diskError();
            if (loggedError.isEmpty()) {
                env.log().notice("The disk backlog has recovered");
            } else {
                env.log().warning("The replication backlog falls back to memory: " + loggedError);
            }
        }
    }

    /// The default `repl-backlog-size` grows with the container, within 1/8 of the buffers for replication.
    private long memoryBytes() {
        long configured = env.settings().getLong(Directives.REPL_BACKLOG_BYTES);
        if (configured != Directives.REPL_BACKLOG_BYTES.defaultValue()) {
            return configured;
        }
        long share = Math.min(
                memoryUse.containerLimitBytes() / MEMORY_DIVISOR,
                memoryUse.bufferLimits().outputBytes() / 8);
        return Math.clamp(share, configured, MAX_MEMORY_BYTES);
    }

    private BacklogLimits diskLimits(long sendingBytes) {
        OptionalLong configured = env.settings().get(Directives.REPL_BACKLOG_DISK_BYTES);
        return new BacklogLimits(
                configured.orElseGet(this::automaticDiskBytes),
                configured.isEmpty(),
                env.settings().getLong(Directives.DIR_MAX_BYTES),
                memoryUse.usedBytes(),
                sendingBytes,
                Math.min(MAX_UNWRITTEN_BYTES, memoryUse.bufferLimits().outputBytes() / 4 * 3));
    }

    /// A user who has lowered `repl-backlog-size` wants a short backlog, and gets none on disk.
    private long automaticDiskBytes() {
        return env.settings().getLong(Directives.REPL_BACKLOG_BYTES) < Directives.REPL_BACKLOG_BYTES.defaultValue()
                ? 0
                : Math.clamp(memoryUse.containerLimitBytes() * DISK_FACTOR, MIN_DISK_BYTES, MAX_DISK_BYTES);
    }
}
