package io.redisreplicaset.datanode.engine.limits;

import io.redisreplicaset.datanode.command.spec.ErrorReply;
import java.util.Locale;

/// The memory available for loading a data set.
///
/// @param usedBytes the memory used by the current data set
/// @param maxBytes the effective `maxmemory`
/// @param hardLimitBytes the largest data set that the process can safely hold: a load may exceed `maxmemory`, as in
///     Redis
public record LoadMemoryBudget(long usedBytes, long maxBytes, long hardLimitBytes) {
    /// Whether `bytes` of new data and the current data together fit within `maxmemory`. The memory above that
    /// limit stays free for snapshots.
    public boolean fitsAlongside(long bytes) {
        return bytes <= maxBytes - usedBytes;
    }

    /// The error message for a data set that does not fit, with the memory limit that it needs.
    ///
    /// @param neededBytes the estimated total size of the data set
    public String refusal(long neededBytes) {
        return "the data needs " + (neededBytes > hardLimitBytes ? "about " + megabytes(neededBytes) : "more memory")
                + ", and this node has " + megabytes(hardLimitBytes) + " for it. Raise " + ErrorReply.MEMORY_LIMIT
                + " to at least " + MemoryBudget.limitMibFor(Math.max(neededBytes, hardLimitBytes)) + "Mi";
    }

    private static String megabytes(long bytes) {
        return String.format(Locale.ROOT, "%.1f MB", bytes / 1024.0 / 1024.0);
    }
}
