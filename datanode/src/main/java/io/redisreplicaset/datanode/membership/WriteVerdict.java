package io.redisreplicaset.datanode.membership;

/// Whether to execute, block or reject an ordinary client's write or read.
public sealed interface WriteVerdict {
    record Execute() implements WriteVerdict {}

    /// The command must wait without running, and keeps its place in order. The wait ends when the node can run or
    /// reject it, or disconnects its clients ([Effect.DropClients]).
    record Park() implements WriteVerdict {}

    /// Reject the command. `error` is the full error reply without its leading `-`.
    record Refuse(String error) implements WriteVerdict {}
}
