package io.redisreplicaset.datanode.command.stats;

/// The memory usage in bytes, as reported by INFO and MEMORY.
///
/// ```
///   process  =  JVM + resident;    resident >= active >= allocated      (fragmentation and free space)
///   used     =  allocated + backlog + clients;   used = overhead + dataset
/// ```
/// @param used the amount that `maxmemory` limits
/// @param startup the value of `allocated` on an empty node
/// @param replicas pending replica output beyond the backlog
/// @param aofBuffer the AOF buffer; not part of `used`
/// @param tables the keyspace's hash tables, excluding the keys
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

    /// The data set's percentage of the memory used beyond the startup amount.
    public double datasetPercent() {
        return 100.0 * dataset() / Math.max(1, used - startup);
    }

    public double peakPercent() {
        return 100.0 * used / Math.max(1, peak);
    }

    /// @return `one` divided by `other`, which counts as at least 1
    public static double ratio(long one, long other) {
        return (double) one / Math.max(1, other);
    }
}
