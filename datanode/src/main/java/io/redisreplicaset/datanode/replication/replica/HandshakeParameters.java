package io.redisreplicaset.datanode.replication.replica;

import io.redisreplicaset.datanode.login.LoginCall;
import io.redisreplicaset.datanode.replication.Capabilities;
import io.redisreplicaset.datanode.replication.CommitNotice;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The parameters that a replica sends in the handshake before PSYNC.
///
/// @param user empty for the upstream's default user
/// @param password empty if none is needed
/// @param listeningPort the port at which other nodes reach this one
/// @param announcedAddress empty to use the connection's source address
/// @param login the authentication between nodes of one replica set; empty for a standalone node
/// @param holdsHistoryOfSet whether this node has data of its replica set; if so, it refuses to replicate from an
///     outside server
/// @param member the arguments of `REPLCONF replicaset`, which identify this node; empty for a standalone node
/// @param types the data types that this replica can hold
public record HandshakeParameters(
        String user,
        String password,
        int listeningPort,
        String announcedAddress,
        Optional<LoginCall> login,
        boolean holdsHistoryOfSet,
        List<String> member,
        Capabilities types) {
    /// The REPLCONF capability for hash field TTLs. Other servers ignore it.
    public static final String FIELD_TTL_CAPABILITY = "hash-field-expiry";

    /// The REPLCONF capability of a member that takes the upstream's forks in `+CONTINUE`.
    public static final String FORKS_CAPABILITY = "replicaset-forks";

    /// A data node's reply to capabilities that show a data node with extended types. Other servers reply `OK`.
    public static final String DATA_NODE_REPLY = "OK data-node";

    public HandshakeParameters {
        member = List.copyOf(member);
    }

    boolean needsAuth() {
        return !password.isEmpty();
    }

    /// Builds the second AUTH command of the challenge-response login from the upstream's reply to the first.
    ///
    /// @return empty if the upstream did not prove that it belongs to this replica set
    Optional<LinkCommand> proof(String answer) {
        return login.flatMap(call -> call.proof(answer)).map(LinkCommand::new);
    }

    /// The handshake commands for an upstream in the same replica set, in order. `proof` is the AUTH command that
    /// completes this node's login. Each command gets a one-line reply.
    List<LinkCommand> toMember(LinkCommand proof) {
        List<LinkCommand> commands = new ArrayList<>(List.of(proof));
        addDescription(commands, types, "capa", CommitNotice.CAPABILITY, "capa", FORKS_CAPABILITY);
        List<String> words = new ArrayList<>(List.of("REPLCONF", "replicaset"));
        words.addAll(member);
        commands.add(new LinkCommand(words));
        return commands;
    }

    /// The commands to send to a standalone server after PING, in order. Each gets a one-line reply.
    ///
    /// @param wantsAuth whether it answered PING with `-NOAUTH`
    List<LinkCommand> toPlainServer(boolean wantsAuth) {
        List<LinkCommand> commands = new ArrayList<>();
        if (needsAuth()) {
            commands.add(user.isEmpty() ? LinkCommand.of("AUTH", password) : LinkCommand.of("AUTH", user, password));
        }
        // A server closes an unauthenticated connection that sends more than ten arguments. Without a password the
        // handshake fails anyway, and it should get as far as the `-NOAUTH` that tells the user why.
        addDescription(commands, wantsAuth && !needsAuth() ? Capabilities.NONE : types);
        return commands;
    }

    private void addDescription(List<LinkCommand> commands, Capabilities announced, String... moreCapabilities) {
        commands.add(LinkCommand.of("REPLCONF", "listening-port", Integer.toString(listeningPort)));
        if (!announcedAddress.isEmpty()) {
            commands.add(LinkCommand.of("REPLCONF", "ip-address", announcedAddress));
        }
        List<String> words =
                new ArrayList<>(List.of("REPLCONF", "capa", "eof", "capa", "psync2", "capa", FIELD_TTL_CAPABILITY));
        announced.names().forEach(type -> words.addAll(List.of("capa", type)));
        words.addAll(List.of(moreCapabilities));
        commands.add(new LinkCommand(words));
    }

    @Override
    public String toString() {
        return "Introduction[user=" + user + ", password=" + (password.isEmpty() ? "none" : "(hidden)") + ", port="
                + listeningPort + ", address=" + announcedAddress + ", member=" + member + "]";
    }
}
