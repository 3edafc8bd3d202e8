package io.redisreplicaset.datanode.acl;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The internal users of a replica set, each limited to the commands that it needs. ACL rules cannot change them.
///
/// None may read or write keys: their connections survive a role change, so a writer would keep using a deposed master.
@SuppressWarnings("ImmutableEnumChecker") // the rules of these users cannot be changed
public enum InternalUser {
    /// The operator's user. It may choose the master, but may not fetch the data with SYNC or PSYNC.
    OPERATOR(
            "replicaset",
            Set.of("replicaset", "info", "bgsave"),
            Set.of("status", "watch", "fence", "promote", "follow", "expect", "pause", "peers", "profile", "source")),

    /// A peer data node: replicates, acknowledges offsets and hands off client sessions.
    NODE("replicaset:node", Set.of("replicaset", "replconf", "psync"), Set.of("heartbeat", "client", "carry")),

    /// A backup job: fetches an RDB snapshot, and does not vote.
    BACKUP("replicaset:backup", Set.of("replicaset", "replconf", "sync"), Set.of("status"));

    private static final Set<String> ALWAYS_ALLOWED = Set.of("acl|whoami", "auth", "hello", "ping", "quit", "reset");

    private final Set<String> commands;
    private final Set<String> subcommands;
    private final User user;

    /// @param subcommands the allowed subcommands of `REPLICASET`
    InternalUser(String name, Set<String> commands, Set<String> subcommands) {
        this.commands = commands;
        this.subcommands = subcommands;
        this.user = new User(name, this);
    }

    public static Optional<InternalUser> named(String name) {
        return Stream.of(values()).filter(each -> each.user.name().equals(name)).findFirst();
    }

    public User user() {
        return user;
    }

    boolean mayRun(String command) {
        return commands.contains(command) || ALWAYS_ALLOWED.contains(command);
    }

    /// Whether a lower-case `REPLICASET` subcommand is reserved for other internal users. False for an unknown one, so
    /// that a caller from a newer release gets an "unknown subcommand" error.
    public boolean isBarredFrom(String subcommand) {
        return !subcommands.contains(subcommand)
                && Stream.of(values()).anyMatch(other -> other.subcommands.contains(subcommand));
    }
}
