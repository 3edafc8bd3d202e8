package io.redisreplicaset.datanode.acl;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The built-in users as which the operator, other data nodes and backup jobs log in. Each may run only the commands
/// that it needs, and ACL rules cannot change that.
///
/// These users may not read or write keys. Their connections stay open after a failover, so their writes would keep
/// going to the old master.
@SuppressWarnings("ImmutableEnumChecker") // safe: the ACL rules of these users never change
public enum InternalUser {
    /// The operator's user. It may choose the master, but may not fetch the data with SYNC or PSYNC.
    OPERATOR(
            "replicaset",
            Set.of("replicaset", "info", "bgsave"),
            Set.of(
                    "status", "watch", "fence", "promote", "follow", "expect", "pause", "peers", "profile", "source",
                    "slots", "storage", "permit", "verify")),

    /// The user for other data nodes. They may replicate, acknowledge offsets and transfer client sessions.
    NODE("replicaset:node", Set.of("replicaset", "replconf", "psync"), Set.of("heartbeat", "client", "carry")),

    /// The user for backup jobs and archivers. They read the data as a replica would, but have no vote in elections.
    BACKUP("replicaset:backup", Set.of("replicaset", "replconf", "sync", "psync"), Set.of("status", "cut")),

    /// The user for the data nodes of other shards. Its password comes from the routing map.
    SHARD("replicaset:shard", Set.of("replicaset"), Set.of("migration", "import", "publish", "elected"));

    private static final Set<String> ALWAYS_ALLOWED = Set.of("acl|whoami", "auth", "hello", "ping", "quit", "reset");

    private final Set<String> commands;
    private final Set<String> subcommands;
    private final User user;

    /// @param subcommands the subcommands of the internal `REPLICASET` command that this user may run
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

    /// Whether this `REPLICASET` subcommand (in lower case) is allowed only for other internal users.
    ///
    /// Returns false for an unknown subcommand. A caller from a newer release then gets "unknown subcommand"
    /// instead of a permission error.
    public boolean isBarredFrom(String subcommand) {
        return !subcommands.contains(subcommand)
                && Stream.of(values()).anyMatch(other -> other.subcommands.contains(subcommand));
    }
}
