package io.redisreplicaset.datanode.server.member;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.MembershipControl;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.login.InternalPassword;
import java.util.Optional;

/// Rejects the REPLICASET command on a standalone node.
public final class NoMembership implements MembershipControl {
    @Override
    public boolean isMember() {
        return false;
    }

    @Override
    public Optional<InternalPassword> password() {
        return Optional.empty();
    }

    @Override
    public void run(Invocation invocation) {
        throw new ErrorReply("ERR This node belongs to no set");
    }
}
