package io.redisreplicaset.operator.topology.model;

import java.time.Instant;

/// The last command that a data node rejected.
///
/// @param command the `REPLICASET` subcommand, for example `PROMOTE`
/// @param epoch the command's epoch argument; 0 if it has none
/// @param error the data node's error reply
public record RejectedCommand(String command, long epoch, String error, Instant at) {
    public boolean isOf(String wantedCommand, long wantedEpoch) {
        return command.equals(wantedCommand) && epoch == wantedEpoch;
    }

    /// The data node was in a long command, and may accept the same request later.
    public boolean isBusy() {
        return error.startsWith("BUSY");
    }
}
