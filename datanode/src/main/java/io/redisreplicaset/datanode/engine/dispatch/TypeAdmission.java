package io.redisreplicaset.datanode.engine.dispatch;

import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.EffectiveFlags;
import io.redisreplicaset.datanode.command.client.Transaction;
import io.redisreplicaset.datanode.command.spec.CommandFlag;
import io.redisreplicaset.datanode.command.spec.CommandSpec;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.engine.port.ServerState;
import io.redisreplicaset.datanode.persistence.rdb.DumpPayload;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.value.ExtendedType;
import io.redisreplicaset.datanode.value.ExtendedTypes;
import java.util.Optional;

/// Refuses a write that would store an extended type which the set cannot hold yet. A transaction is refused as a
/// whole.
final class TypeAdmission {
    private static final int RESTORE_PAYLOAD = 3;

    private final ServerState server;

    TypeAdmission(ServerState server) {
        this.server = server;
    }

    /// The [DataGate] can close between MULTI and EXEC, so the queued commands are checked again.
    void require(Client client, EffectiveFlags flags, Request request) {
        if (!flags.has(CommandFlag.WRITES_EXTENDED_TYPE)) {
            return;
        }
        Transaction executed = flags.executed();
        if (executed == null) {
            require(client, flags.spec(), request);
        } else if (ExtendedTypes.all().stream()
                .anyMatch(type -> refusalOf(client, type).isPresent())) {
            executed.forEach((spec, queued) -> require(client, spec, queued));
        }
    }

    /// @throws ErrorReply naming the member that cannot hold the type
    void require(Client client, CommandSpec spec, Request request) {
        if (!spec.has(CommandFlag.WRITES_EXTENDED_TYPE)) {
            return;
        }
        ExtendedType type = spec.extendedType() != null
                ? spec.extendedType()
                : DumpPayload.extendedTypeOf(request.view(RESTORE_PAYLOAD));
        Optional<String> refusal = type == null ? Optional.empty() : refusalOf(client, type);
        if (refusal.isPresent()) {
            throw new ErrorReply("ERR " + refusal.get());
        }
    }

    private Optional<String> refusalOf(Client client, ExtendedType type) {
        return server.gate().refusalOf(type, client.isUpstream());
    }
}
