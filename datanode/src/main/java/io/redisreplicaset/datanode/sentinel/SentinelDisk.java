package io.redisreplicaset.datanode.sentinel;

import java.util.List;

/// The two things that a Sentinel must know from its disk before it can answer.
public interface SentinelDisk {
    /// Replaces the `sentinel` lines of the configuration file.
    ///
    /// @param lines the words of each, without the first one
    /// @return whether they will outlive a crash
    boolean save(List<List<String>> lines);

    boolean isExecutable(String path);
}
