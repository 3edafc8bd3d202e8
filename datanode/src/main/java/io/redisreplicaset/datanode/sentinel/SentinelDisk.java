package io.redisreplicaset.datanode.sentinel;

import java.util.List;

/// A Sentinel's file access: saving its config, and checking that a script is executable. Both are synchronous, because
/// replies depend on the result.
public interface SentinelDisk {
    /// Replaces the `sentinel` lines of the configuration file.
    ///
    /// @param lines the words of each line, without the leading `sentinel`
    /// @return whether the lines were saved durably
    boolean save(List<List<String>> lines);

    boolean isExecutable(String path);
}
