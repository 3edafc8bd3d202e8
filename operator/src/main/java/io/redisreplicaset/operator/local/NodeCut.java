package io.redisreplicaset.operator.local;

import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.desired.NodeSecret;
import io.redisreplicaset.operator.node.NodeConnection;
import io.redisreplicaset.operator.node.RespReply;
import io.redisreplicaset.operator.node.StatusMap;
import io.redisreplicaset.operator.profile.Profile;
import io.redisreplicaset.operator.profile.ProfileText;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Cuts a running node off from the other nodes and from the coordinator, in both directions. Its own clients stay.
///
/// To drop packets takes root, and a relay would fail the login, which is bound to the address. So the node is given
/// a password of the set that nobody else has, and its connections to the set are closed: each new one, in or out, ends
/// at the login. That is a firewall that rejects, not one that is silent. The password is only on trial, so the node's
/// next process is not cut off.
final class NodeCut {
    private static final Duration COMMAND = Duration.ofSeconds(10);

    /// A line of CLIENT LIST. CLIENT KILL USER does not know the users of the set.
    private static final Pattern OF_THE_SET = Pattern.compile("(?m)^id=(\\d+) .* user=replicaset\\b");

    private final int port;
    private final String setId;
    private final String setPassword;
    private final String strangePassword = NodeSecret.draw(new SecureRandom());
    private final Supplier<Profile> profile;

    /// @param profile the one that all nodes are to have
    NodeCut(int port, String setId, String setPassword, Supplier<Profile> profile) {
        this.port = port;
        this.setId = setId;
        this.setPassword = setPassword;
        this.profile = profile;
    }

    void make() throws IOException {
        try (NodeConnection node = open()) {
            givePassword(node, "TRY", strangePassword);
        }
        closeConnectionsOfTheSet();
        try (NodeConnection node = open()) {
            // Its own heartbeats: it hangs up, and then calls the same peers again, in vain.
            List<String> peers = peers(StatusMap.of(call(node, List.of("REPLICASET", "STATUS"))));
            call(node, List.of("REPLICASET", "PEERS", setId));
            call(node, peers);
        } catch (StatusMap.MissingField strange) {
            throw new IOException(strange.getMessage(), strange);
        }
    }

    /// As a client, which needs no password here: the operator's user may close no connection.
    private void closeConnectionsOfTheSet() throws IOException {
        try (NodeConnection client = NodeConnection.open(LocalSet.HOST, port, List.of(), COMMAND)) {
            String clients = StatusMap.text(call(client, List.of("CLIENT", "LIST")), "CLIENT LIST");
            for (MatchResult ofTheSet : OF_THE_SET.matcher(clients).results().toList()) {
                call(client, List.of("CLIENT", "KILL", "ID", ofTheSet.group(1)));
            }
            call(client, List.of("CLIENT", "KILL", "TYPE", "master"));
        } catch (StatusMap.MissingField strange) {
            throw new IOException(strange.getMessage(), strange);
        }
    }

    /// Harmless where the cut was not made, or only half.
    void heal() throws IOException {
        try (NodeConnection node = open()) {
            givePassword(node, "KEEP", setPassword);
        }
    }

    /// What the node makes of it, which nobody in the set can know.
    String belief() {
        try (NodeConnection node = open()) {
            StatusMap status = StatusMap.of(call(node, List.of("REPLICASET", "STATUS")));
            if (status.flag("writesOpen")) {
                return "It still thinks that it is master, and takes writes.";
            }
            return status.text("role").equals(NodeRole.MASTER.word())
                    ? "It hears nobody, and has closed its writes by itself."
                    : "It runs, and hears nobody.";
        } catch (IOException | StatusMap.MissingField silent) {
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

    private void givePassword(NodeConnection node, String verb, String password) throws IOException {
        Profile now = profile.get();
        Profile next = new Profile(now.serial(), now.config(), now.startConfig(), now.users(), List.of(password));
        call(node, List.of("REPLICASET", "PROFILE", verb, node.seal(ProfileText.of(next))));
    }

    private NodeConnection open() throws IOException {
        return NodeConnection.open(LocalSet.HOST, port, List.of(setPassword, strangePassword), COMMAND);
    }

    private static RespReply call(NodeConnection node, List<String> words) throws IOException {
        RespReply reply = node.call(COMMAND, words);
        if (reply instanceof RespReply.Failure(String error)) {
            throw new IOException(error);
        }
        return reply;
    }
}
