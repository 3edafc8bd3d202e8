package io.redisreplicaset.datanode.command;

import io.redisreplicaset.datanode.login.InternalPassword;
import java.util.Optional;

/// The REPLICASET command: this data node's membership in a replica set.
public interface MembershipControl {
    /// Whether the node was started as a member of a set.
    boolean isMember();

    /// The password for authenticating as a [InternalUser]; empty if internal logins are disabled.
    Optional<InternalPassword> password();

    /// Runs a REPLICASET subcommand and writes its reply.
    void run(Invocation invocation);
}
