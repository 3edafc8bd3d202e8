package io.redisreplicaset.datanode.engine.port;

/// Contributes lines to sections of INFO.
public interface InfoSource {
    /// Adds this source's `name:value` lines, if any, to an INFO section.
    ///
    /// @param section lower-case name, for example `replication`
    void describe(String section, InfoLines lines);
}
