package io.redisreplicaset.datanode.acl;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The users that belong to a set, each with the commands that its work takes and no other. No rule can change them.
///
/// None has a command that reads or writes a key. Their connections outlive a change of roles: one that wrote would go
/// on believing in a deposed master.
@SuppressWarnings("ImmutableEnumChecker") // nobody can reach these users to change their rules
public enum SetUser {
    /// Decides who is master, and gets no copy of the data.
    OPERATOR(
            "replicaset",
            Set.of("replicaset", "info", "bgsave"),
            Set.of("status", "watch", "fence", "promote", "follow", "expect", "pause", "peers", "profile", "source")),

    /// Another node of the set: it replicates, acks, and brings clients along.
    NODE("replicaset:node", Set.of("replicaset", "replconf", "psync"), Set.of("heartbeat", "client", "carry")),

    /// Takes a snapshot, and has no vote.
    BACKUP("replicaset:backup", Set.of("replicaset", "replconf", "sync"), Set.of("status"));

    private static final Set<String> OF_ANY_CONNECTION = Set.of("acl|whoami", "auth", "hello", "ping", "quit", "reset");

    private final Set<String> commands;
    private final Set<String> subcommands;
    private final User user;

    /// @param subcommands of `REPLICASET`
    SetUser(String name, Set<String> commands, Set<String> subcommands) {
        this.commands = commands;
        this.subcommands = subcommands;
        this.user = new User(name, this);
    }

    public static Optional<SetUser> named(String name) {
        return Stream.of(values()).filter(each -> each.user.name().equals(name)).findFirst();
    }

    public User user() {
        return user;
    }

    boolean mayRun(String command) {
        return commands.contains(command) || OF_ANY_CONNECTION.contains(command);
    }

    /// Whether a subcommand of `REPLICASET`, in lower case, is for other users of the set only. One that nobody has is
    /// not: a caller of a later release has to hear that it is unknown.
    public boolean isBarredFrom(String subcommand) {
        return !subcommands.contains(subcommand)
                && Stream.of(values()).anyMatch(other -> other.subcommands.contains(subcommand));
    }
}
