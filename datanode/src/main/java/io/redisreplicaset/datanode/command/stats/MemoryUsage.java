package io.redisreplicaset.datanode.command.stats;

/// The memory usage in bytes, as reported by INFO and MEMORY.
///
/// ```
///   process = JVM + resident
///   used    = allocated + backlog + clients
///           = overhead + dataset
///   allocated <= active (adds fragmentation) <= resident (adds free memory not yet returned to the OS)
/// ```
/// @param used the amount that `maxmemory` limits
/// @param startup the value of `allocated` on an empty node
/// @param replicas output that waits for replicas and no longer fits the replication backlog
/// @param aofBuffer the AOF buffer; not part of `used`
/// @param tables the keyspace's hash tables, without the keys in them
/// @param active the memory regions that hold data, including fragmentation
public record MemoryUsage(
        long used,
        long peak,
        long startup,
        long backlog,
        long replicas,
        long clients,
        long aofBuffer,
        long tables,
        long allocated,
        long active,
        long resident,
        long process) {
    /// Used memory other than keys and values.
    public long overhead() {
        return startup + backlog + clients + tables;
    }

    public long dataset() {
        return Math.max(0, used - overhead());
    }

    /// The percentage of used memory that holds keys and values. Memory that an empty server already uses is left out.
    public double datasetPercent() {
        return 100.0 * dataset() / Math.max(1, used - startup);
    }

    public double peakPercent() {
        return 100.0 * used / Math.max(1, peak);
    }

    /// Divides `one` by `other`. A divisor below 1 is treated as 1, to avoid dividing by zero.
    public static double ratio(long one, long other) {
        return (double) one / Math.max(1, other);
    }
}
