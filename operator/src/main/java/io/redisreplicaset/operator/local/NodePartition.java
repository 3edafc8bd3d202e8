package io.redisreplicaset.operator.local;

import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.desired.NodeSecret;
import io.redisreplicaset.operator.node.NodeConnection;
import io.redisreplicaset.operator.node.RespReply;
import io.redisreplicaset.operator.node.StatusMap;
import io.redisreplicaset.operator.profile.ProfileText;
import io.redisreplicaset.operator.profile.RuntimeConfig;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Simulates a two-way network partition between one node and its peers and coordinator. Its clients stay connected.
///
/// Dropping packets needs root, and a proxy would break authentication, which is bound to the address. Instead the node
/// gets a different internal password and its internal connections are closed, so every new one fails to authenticate.
/// This acts like a firewall that rejects rather than drops. The password is not persisted, so a restart ends the
/// partition.
final class NodePartition {
    private static final Duration COMMAND = Duration.ofSeconds(10);

    /// Later than any profile file, which the node would otherwise apply and thereby end the partition.
    private static final long TRIAL_SERIAL = Long.MAX_VALUE;

    /// Matches an internal connection in CLIENT LIST. CLIENT KILL USER does not work for internal users.
    private static final Pattern INTERNAL_CLIENT = Pattern.compile("(?m)^id=(\\d+) .* user=replicaset\\b");

    private final int port;
    private final String setId;
    private final String setPassword;
    private final String partitionPassword = NodeSecret.generate(new SecureRandom());
    private final Supplier<RuntimeConfig> profile;

    /// @param profile supplies the replica set's current runtime configuration
    NodePartition(int port, String setId, String setPassword, Supplier<RuntimeConfig> profile) {
        this.port = port;
        this.setId = setId;
        this.setPassword = setPassword;
        this.profile = profile;
    }

    /// Closes the node's outgoing connections first. Closing the incoming ones starts a failover, and a heartbeat reply
    /// would then tell the node of the new master.
    void make() throws IOException {
        try (NodeConnection node = open()) {
            givePassword(node, "TRY", partitionPassword, TRIAL_SERIAL);
            // Clear the node's peer list to make it close its heartbeat connections, then restore the list. The node
            // cannot reconnect, because it now has the wrong password.
            List<String> peers = peers(StatusMap.of(call(node, List.of("REPLICASET", "STATUS"))));
            call(node, List.of("REPLICASET", "PEERS", setId));
            call(node, peers);
        }
        closeConnectionsOfTheSet();
    }

    /// Kills the node's internal connections. Connects as an ordinary client, which needs no password in local mode,
    /// because the operator's user may not run CLIENT KILL.
    private void closeConnectionsOfTheSet() throws IOException {
        try (NodeConnection client = NodeConnection.open(LocalSet.HOST, port, List.of(), COMMAND)) {
            String clients = StatusMap.text(call(client, List.of("CLIENT", "LIST")), "CLIENT LIST");
            List<String> ids = INTERNAL_CLIENT
                    .matcher(clients)
                    .results()
                    .map(match -> match.group(1))
                    .toList();
            if (!ids.isEmpty()) {
                // One command, or the coordinator could fence the node over a connection that is still open.
                call(
                        client,
                        Stream.concat(Stream.of("CLIENT", "KILL", "ID"), ids.stream())
                                .toList());
            }
            call(client, List.of("CLIENT", "KILL", "TYPE", "master"));
        }
    }

    /// Ends the partition. Safe to call if it was never applied, or only partly.
    void heal() throws IOException {
        try (NodeConnection node = open()) {
            givePassword(node, "KEEP", setPassword, profile.get().serial());
        }
    }

    /// Asks the partitioned node whether it still acts as master, and returns a sentence for the dashboard. Its
    /// peers and the failover logic cannot see this state.
    String describeOwnView() {
        try (NodeConnection node = open()) {
            StatusMap status = StatusMap.of(call(node, List.of("REPLICASET", "STATUS")));
            if (status.flag("writesOpen")) {
                return "It still acts as master and accepts writes.";
            }
            return status.text("role").equals(NodeRole.MASTER.word())
                    ? "It cannot reach its peers and has stopped accepting writes."
                    : "It is running but cannot reach its peers.";
        } catch (IOException silent) {
            return "";
        }
    }

    private List<String> peers(StatusMap status) throws StatusMap.MissingField {
        List<String> words = new ArrayList<>(List.of("REPLICASET", "PEERS", setId));
        for (List<RespReply> peer : status.rows("peers")) {
            String address = StatusMap.text(peer.get(1), "address");
            int colon = address.lastIndexOf(':');
            words.addAll(List.of(
                    StatusMap.text(peer.getFirst(), "name"),
                    address.substring(0, colon),
                    address.substring(colon + 1)));
        }
        return words;
    }

    private void givePassword(NodeConnection node, String verb, String password, long serial) throws IOException {
        RuntimeConfig now = profile.get();
        RuntimeConfig next = new RuntimeConfig(
                serial, now.config(), now.startConfig(), now.users(), List.of(password), now.revocations());
        call(node, List.of("REPLICASET", "PROFILE", verb, node.seal(ProfileText.of(next))));
    }

    private NodeConnection open() throws IOException {
        return NodeConnection.open(LocalSet.HOST, port, List.of(setPassword, partitionPassword), COMMAND);
    }

    private static RespReply call(NodeConnection node, List<String> words) throws IOException {
        RespReply reply = node.call(COMMAND, words);
        if (reply instanceof RespReply.Failure(String error)) {
            throw new IOException(error);
        }
        return reply;
    }
}
