package io.redisreplicaset.datanode.command;

/// Where memory has gone, in bytes, as INFO and MEMORY tell of it.
///
/// ```
///   process  =  JVM + resident;    resident >= active >= allocated      (holes, and pieces that are free)
///   used     =  allocated + backlog + clients;   used = overhead + dataset
/// ```
/// @param used what `maxmemory` limits
/// @param startup what an empty node takes of `allocated`
/// @param replicas what they have not taken yet, beyond the backlog
/// @param journal changes on their way to the append-only file; no part of `used`
/// @param tables what finds the keys, beside the keys themselves
/// @param active parts of the memory that hold data, with the holes between them
public record MemoryFacts(
        long used,
        long peak,
        long startup,
        long backlog,
        long replicas,
        long clients,
        long journal,
        long tables,
        long allocated,
        long active,
        long resident,
        long process) {
    /// All that is used and is no key or value.
    public long overhead() {
        return startup + backlog + clients + tables;
    }

    public long dataset() {
        return Math.max(0, used - overhead());
    }

    /// The part of the dataset of what has come since the start, from 0 to 100.
    public double datasetPercent() {
        return 100.0 * dataset() / Math.max(1, used - startup);
    }

    public double peakPercent() {
        return 100.0 * used / Math.max(1, peak);
    }

    /// @return how many times as large the one is
    public static double ratio(long one, long other) {
        return (double) one / Math.max(1, other);
    }
}
