package io.redisreplicaset.datanode.command.family.admin;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.ServerContext;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.script.ScriptFlag;
import io.redisreplicaset.datanode.text.Ascii;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Restricts DEBUG on a replica set member. Elections trust a member's replication offset to describe its data, so no
/// subcommand may change one without the other, or leave a fault that the operator cannot detect.
final class MemberDebug {
    private MemberDebug() {}

    /// Makes DEBUG POPULATE count as a write on a replica set member, where it is replicated and so needs a
    /// writable master. An empty set of flags means "a write"; null keeps DEBUG's usual flags.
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
