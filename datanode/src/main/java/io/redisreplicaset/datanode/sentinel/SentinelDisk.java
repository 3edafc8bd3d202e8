package io.redisreplicaset.datanode.sentinel;

import java.util.List;

/// A Sentinel's files: its config, its log, and its scripts. All calls are synchronous, because replies depend on
/// the result.
public interface SentinelDisk {
    /// Replaces the `sentinel` lines of the configuration file.
    ///
    /// @param lines the words of each line, without the leading `sentinel`
    /// @return whether the lines were saved durably
    boolean save(List<List<String>> lines);

    String logLevel();

    /// Applies a valid `loglevel` at once. The next [#save] writes it to the configuration file.
    void logLevel(String level);

    boolean isExecutable(String path);
}
