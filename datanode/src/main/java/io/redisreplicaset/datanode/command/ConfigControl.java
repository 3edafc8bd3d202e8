package io.redisreplicaset.datanode.command;

import java.util.List;

/// CONFIG SET and CONFIG REWRITE.
public interface ConfigControl {
    /// Applies all settings or none.
    ///
    /// @param namesAndValues alternating names and values
    /// @param isLocal whether the client is connected from this machine
    /// @throws ErrorReply naming the first setting that cannot be applied
    void set(List<String> namesAndValues, boolean isLocal);

    /// Applies settings sent by the operator. The operator may also change settings that clients may not CONFIG SET.
    void setFromProfile(List<String> namesAndValues);

    /// CONFIG REWRITE: writes the current settings to the configuration file that the node started with.
    ///
    /// @throws ErrorReply if there is no such file or it cannot be written
    void rewrite();

    /// Rewrites the configuration file with all settings, including those at their defaults.
    void rewriteAll();
}
