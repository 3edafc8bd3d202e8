package io.redisreplicaset.datanode.command;

import io.redisreplicaset.datanode.login.SetPassword;
import java.util.Optional;

/// REPLICASET: the node's part in a set.
public interface MembershipControl {
    /// Whether the node was started as a member of a set.
    boolean isMember();

    /// Whoever knows it may become a [SetUser]; empty where nobody may.
    Optional<SetPassword> password();

    /// Runs one subcommand; it writes its reply.
    void run(Invocation invocation);
}
