package io.redisreplicaset.datanode.command.family.admin;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.ServerContext;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.script.ScriptFlag;
import io.redisreplicaset.datanode.text.Ascii;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Rejects the DEBUG subcommands that are unsafe on a node in a replica set.
///
/// A failover compares nodes by replication offset, so a node's data and its offset must always change together. DEBUG
/// must also not inject a fault that the operator cannot detect.
final class MemberDebug {
    private MemberDebug() {}

    /// Makes DEBUG POPULATE count as a write in a replica set. There its keys are replicated, so it must run on a
    /// writable master.
    ///
    /// The result is read as script flags: an empty set lacks `no-writes`, and so marks a write. Null leaves
    /// DEBUG's flags unchanged.
    static @Nullable Set<ScriptFlag> declaration(ServerContext node, Request request) {
        return node.membership().isMember() && request.is(1, "populate") ? Set.of() : null;
    }

    /// @throws ErrorReply if this DEBUG request is unsafe on a replica set member
    static void requireSafe(Invocation in) {
        switch (Ascii.lowerCase(in.text(1))) {
            case "reload" -> {
                if (in.count() > 2 || in.isInTransaction()) {
                    throw refused(
                            "DEBUG RELOAD with options or in a transaction would load data that its offset does not"
                                    + " describe. Send it alone, or restore a backup with spec.bootstrap.fromBackup");
                }
            }
            case "replicate" ->
                throw refused("DEBUG REPLICATE would change only the replicas. Send the command itself to the master");
            case "set-skip-checksum-validation" ->
                requireOff(in, "the master would accept payloads that its replicas refuse");
            case "pause-cron" -> requireOff(in, "the node would neither reconnect to its master nor shut down");
            case "client-enforce-reply-list" -> requireOff(in, "the operator and other members could not log in");
            case "aof-flush-sleep" -> requireOff(in, "writes would wait for the AOF without limit");
            case "set-disable-deny-scripts" -> requireOff(in, "scripts could change data without the checks of DEBUG");
            default -> {}
        }
    }

    private static void requireOff(Invocation in, String consequence) {
        if (in.count() > 2 && !in.is(2, "0")) {
            throw refused(consequence + ". Use a standalone data node for this test");
        }
    }

    private static ErrorReply refused(String reason) {
        return new ErrorReply("ERR This node belongs to a set: " + reason);
    }
}
