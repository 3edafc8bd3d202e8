package io.redisreplicaset.datanode.command.client;

import io.redisreplicaset.datanode.command.spec.CommandFlag;
import io.redisreplicaset.datanode.command.spec.CommandSpec;
import org.jspecify.annotations.Nullable;

/// The command flags that apply to a request, taking MULTI into account. Inside MULTI most requests are only queued.
/// EXEC takes on the flags of the queued commands, so it counts as a write if any of them does.
///
/// @param transaction the client's open transaction, or null
public record EffectiveFlags(CommandSpec spec, @Nullable Transaction transaction) {
    /// The transaction that this request runs; null unless it is EXEC.
    public @Nullable Transaction executed() {
        return transaction != null && spec.has(CommandFlag.EXECUTES) ? transaction : null;
    }

    /// Whether the command, or for EXEC any queued command, has the flag.
    public boolean has(CommandFlag flag) {
        Transaction executed = executed();
        return spec.has(flag) || (executed != null && executed.has(flag));
    }

    /// Whether the command, or for EXEC any queued command, lacks the flag.
    public boolean lacks(CommandFlag flag) {
        Transaction executed = executed();
        return !spec.has(flag) || (executed != null && executed.lacks(flag));
    }

    /// Whether the request is queued until EXEC instead of running now.
    public boolean isQueued() {
        return transaction != null && !spec.has(CommandFlag.TRANSACTION);
    }

    /// Whether the request reads or writes data, or may add to the replication stream.
    public boolean isData() {
        return has(CommandFlag.WRITE) || has(CommandFlag.READONLY) || has(CommandFlag.MAY_REPLICATE);
    }
}
