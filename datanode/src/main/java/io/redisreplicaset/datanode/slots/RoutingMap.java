package io.redisreplicaset.datanode.slots;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The addresses and slots of all shards, as the operator last pushed them. It only directs clients and links: the
/// [SlotRecord] alone decides what a data node serves.
///
/// @param id changes with the content, so that the operator can see which map a data node has
/// @param passwords the valid passwords of the user for links between shards, the preferred one first
/// @param olderMembers the members that lack a data type which another member has
public record RoutingMap(
        String id, List<String> passwords, List<Shard> shards, SlotOwners owners, List<OlderMember> olderMembers) {
    public static final int MAX_SHARDS = 64;

    private static final int MAX_PORT = 65_535;

    /// A data node and its pod address.
    public record Node(String nodeId, String host, int port) {}

    /// A member, and the capabilities of the data types that it can hold.
    public record OlderMember(int shard, String name, List<String> types) {}

    /// Where clients outside the Kubernetes cluster reach a shard's master.
    public record ExternalAddress(String host, int port) {}

    /// One shard. `id`, `host`, `port` and `hostname` are announced to clients, and survive a failover.
    ///
    /// @param hostname empty if the shard has none
    /// @param otherVoters voters that clients do not see, but that may be elected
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
            Optional<ExternalAddress> external) {
        public Shard {
            replicas = List.copyOf(replicas);
            otherVoters = List.copyOf(otherVoters);
        }

        public Stream<Node> nodes() {
            return Stream.concat(master.stream(), Stream.concat(replicas.stream(), otherVoters.stream()));
        }

        /// The shard under a later master. Clients get its pod address, unless the Service still works.
        Shard ledBy(Node winner, long newEpoch, boolean keepsService) {
            if (master.equals(Optional.of(winner))) {
                return new Shard(index, id, host, port, hostname, newEpoch, master, replicas, otherVoters, external);
            }
            List<Node> readable =
                    replicas.stream().filter(node -> !node.equals(winner)).toList();
            List<Node> hidden = nodes().filter(node -> !node.equals(winner) && !readable.contains(node))
                    .toList();
            if (keepsService) {
                return new Shard(
                        index, id, host, port, hostname, newEpoch, Optional.of(winner), readable, hidden, external);
            }
            return new Shard(
                    index, id, winner.host, winner.port, "", newEpoch, Optional.of(winner), readable, hidden, external);
        }

        /// The shard as it is announced to a client. An external client gets no address that it cannot reach, so it
        /// sees no replicas, and no shard that lacks an external address.
        public Optional<Shard> announced(boolean isExternalClient) {
            if (!isExternalClient) {
                return Optional.of(this);
            }
            return external.map(address -> new Shard(
                    index,
                    id,
                    address.host,
                    address.port,
                    "",
                    epoch,
                    Optional.empty(),
                    List.of(),
                    List.of(),
                    external));
        }
    }

    public RoutingMap {
        passwords = List.copyOf(passwords);
        shards = List.copyOf(shards);
        olderMembers = List.copyOf(olderMembers);
        Set<Integer> listed = new HashSet<>();
        for (Shard shard : shards) {
            if (!listed.add(shard.index)) {
                throw new IllegalArgumentException("routing map: shard " + shard.index + " is listed twice");
            }
        }
        SlotSet orphans = owners.slotsWhere(claim -> !listed.contains(claim.shard()));
        if (!orphans.isEmpty()) {
            throw SlotSyntax.invalid("routing map", "no slots of unlisted shards", orphans.toString());
        }
    }

    /// Parses the unsealed text. Unknown lines are skipped.
    public static RoutingMap parse(String text) {
        Map<String, List<String>> lines = text.lines().collect(Collectors.groupingBy(line -> line.split(" ", 2)[0]));
        List<String> passwords = linesOf(lines, "password", 2)
                .map(words -> new String(Base64.getDecoder().decode(words.get(1)), StandardCharsets.UTF_8))
                .toList();
        Map<Integer, List<Node>> masters = nodesByShard(lines, "master");
        Map<Integer, List<Node>> replicas = nodesByShard(lines, "replica");
        Map<Integer, List<Node>> otherVoters = nodesByShard(lines, "voter");
        Map<Integer, ExternalAddress> external = new HashMap<>();
        linesOf(lines, "external", 4)
                .forEach(words -> external.put(
                        SlotSyntax.shard(words.get(1)), new ExternalAddress(words.get(2), port(words.get(3)))));
        List<Shard> shards = linesOf(lines, "shard", 7)
                .map(words -> parseShard(words, masters, replicas, otherVoters, external))
                .toList();
        List<OlderMember> older = linesOf(lines, "older", 4)
                .map(words -> new OlderMember(
                        SlotSyntax.shard(words.get(1)),
                        words.get(2),
                        words.get(3).equals(SlotSyntax.NONE)
                                ? List.of()
                                : List.of(words.get(3).split(",", -1))))
                .toList();
        return new RoutingMap(value(lines, "id"), passwords, shards, SlotOwners.parse(value(lines, "slots")), older);
    }

    private static Shard parseShard(
            List<String> words,
            Map<Integer, List<Node>> masters,
            Map<Integer, List<Node>> replicas,
            Map<Integer, List<Node>> otherVoters,
            Map<Integer, ExternalAddress> external) {
        int index = SlotSyntax.shard(words.get(1));
        return new Shard(
                index,
                words.get(2),
                words.get(3),
                port(words.get(4)),
                words.get(5).equals(SlotSyntax.NONE) ? "" : words.get(5),
                SlotSyntax.counter("epoch", words.get(6)),
                masters.getOrDefault(index, List.of()).stream().findFirst(),
                replicas.getOrDefault(index, List.of()),
                otherVoters.getOrDefault(index, List.of()),
                Optional.ofNullable(external.get(index)));
    }

    private static Map<Integer, List<Node>> nodesByShard(Map<String, List<String>> lines, String role) {
        return linesOf(lines, role, 5)
                .collect(Collectors.groupingBy(
                        words -> SlotSyntax.shard(words.get(1)),
                        Collectors.mapping(
                                words -> new Node(words.get(2), words.get(3), port(words.get(4))),
                                Collectors.toList())));
    }

    private static int port(String text) {
        return (int) SlotSyntax.number("port", text, MAX_PORT);
    }

    private static String value(Map<String, List<String>> lines, String name) {
        return linesOf(lines, name, 2)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("routing map: the line '" + name + "' is missing"))
                .get(1);
    }

    private static Stream<List<String>> linesOf(Map<String, List<String>> lines, String name, int words) {
        return lines.getOrDefault(name, List.of()).stream().map(line -> SlotSyntax.split(name, line, " ", words));
    }

    public Optional<Shard> shard(int index) {
        return shards.stream().filter(shard -> shard.index == index).findFirst();
    }

    /// The name of a member that lacks this data type, in any shard but the given one.
    public Optional<String> memberWithout(String type, int exceptShard) {
        return olderMembers.stream()
                .filter(member -> member.shard != exceptShard && !member.types.contains(type))
                .findFirst()
                .map(OlderMember::name);
    }

    /// The owners to show to clients. The record may name a shard that this map does not list.
    public SlotOwners ownersGiven(SlotRecord record) {
        return record.isConfirmed() ? record.owners().mergedWith(owners) : owners;
    }

    /// Omits the passwords.
    @Override
    public String toString() {
        return "routing map " + id;
    }
}
