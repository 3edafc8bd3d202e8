package io.redisreplicaset.datanode.command;

import io.redisreplicaset.datanode.login.InternalPassword;
import java.util.Optional;

/// Handles the internal REPLICASET command, which manages this data node's role in its replica set.
public interface MembershipControl {
    /// Whether this node was started as part of a replica set, rather than as a standalone server.
    boolean isMember();

    /// The password with which the operator, other data nodes and backup jobs log in (see [InternalUser]); empty if
    /// these logins are disabled.
    Optional<InternalPassword> password();

    /// Runs a REPLICASET subcommand and writes its reply.
    void run(Invocation invocation);
}
