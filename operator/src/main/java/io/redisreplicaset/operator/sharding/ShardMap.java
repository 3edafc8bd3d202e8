package io.redisreplicaset.operator.sharding;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;

/// The routing map that the operator pushes to every data node.
///
/// @param passwords the valid passwords of the user for links between shards, the preferred one first
/// @param shards must include every owner in `layout`, even one that is down
/// @param olderMembers the members that lack a data type which another member has. No shard stores its first key of
///     that type meanwhile
public record ShardMap(List<String> passwords, List<Shard> shards, SlotLayout layout, List<Member> olderMembers) {
    /// A member of a shard, and the data types that it can hold.
    public record Member(int shard, String name, List<String> types) {}

    /// A data node and its pod address.
    public record Node(String nodeId, String host, int port) {}

    /// Where clients outside the Kubernetes cluster reach a shard's master.
    public record External(String host, int port) {}

    /// One shard. `id`, `host`, `port` and `hostname` are announced to clients, and must survive a failover.
    ///
    /// @param id 40 hex digits
    /// @param hostname empty if the shard has none
    /// @param otherVoters voters that clients do not see, but that a self-election may make master
    public record Shard(
            int index,
            String id,
            String host,
            int port,
            String hostname,
            long epoch,
            Optional<Node> master,
            List<Node> replicas,
            List<Node> otherVoters,
            Optional<External> external) {
        public Shard {
            replicas = List.copyOf(replicas);
            otherVoters = List.copyOf(otherVoters);
        }
    }

    public ShardMap {
        passwords = List.copyOf(passwords);
        shards = List.copyOf(shards);
        olderMembers = List.copyOf(olderMembers);
    }

    /// A digest of the content. A data node that reports another value in the field `map` needs this map.
    public String id() {
        return UUID.nameUUIDFromBytes(content().getBytes(StandardCharsets.UTF_8))
                .toString();
    }

    /// The text to seal and send with `MAP`.
    public String text() {
        return line("id", id()) + content();
    }

    private String content() {
        StringBuilder text = new StringBuilder();
        for (String password : passwords) {
            byte[] bytes = password.getBytes(StandardCharsets.UTF_8);
            text.append(line("password", Base64.getEncoder().encodeToString(bytes)));
        }
        for (Shard shard : shards) {
            String hostname = shard.hostname.isEmpty() ? ShardSyntax.NONE : shard.hostname;
            text.append(line("shard", shard.index, shard.id, shard.host, shard.port, hostname, shard.epoch));
            shard.master.ifPresent(node -> text.append(nodeLine("master", shard, node)));
            shard.replicas.forEach(node -> text.append(nodeLine("replica", shard, node)));
            shard.otherVoters.forEach(node -> text.append(nodeLine("voter", shard, node)));
            shard.external.ifPresent(address -> text.append(line("external", shard.index, address.host, address.port)));
        }
        for (Member member : olderMembers) {
            String types = member.types.isEmpty() ? ShardSyntax.NONE : String.join(",", member.types);
            text.append(line("older", member.shard, member.name, types));
        }
        return text.append(line("slots", layout)).toString();
    }

    private static String nodeLine(String role, Shard shard, Node node) {
        return line(role, shard.index, node.nodeId, node.host, node.port);
    }

    private static String line(Object... words) {
        return Arrays.stream(words).map(String::valueOf).collect(Collectors.joining(" ", "", "\n"));
    }

    /// Omits the passwords.
    @Override
    public String toString() {
        return "routing map " + id();
    }
}
