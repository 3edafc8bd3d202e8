package io.redisreplicaset.operator.clusterimport;

import io.redisreplicaset.operator.sharding.SlotRanges;
import io.redisreplicaset.operator.topology.model.Address;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A node of the source, as one line of `CLUSTER NODES` describes it.
///
/// @param route has an empty host if the node has not learnt its own, or if the cluster has lost it
/// @param hostname empty unless the node announces one
/// @param isMyself whether this node gave the reply
/// @param isMigrating whether a slot is migrating from or to it; only its own reply shows that
public record SourceNode(
        String id,
        SourceRoute route,
        String hostname,
        boolean isMyself,
        long configEpoch,
        SlotRanges slots,
        boolean isMigrating) {
    /// Bounds the connections of one survey: 64 masters with seven replicas each.
    public static final int MAX_NODES = 512;

    /// Bounds the memory for the slots of all nodes. Two nodes may claim a slot while it changes its owner.
    public static final int MAX_SLOT_RANGES = 2 * SlotRanges.SLOT_COUNT;

    /// A line has about ten words besides its slots.
    private static final int MAX_WORDS = MAX_SLOT_RANGES + 20 * MAX_NODES;

    private static final Pattern LINE = Pattern.compile("(?<id>[0-9a-f]{40}) (?<host>[-\\w.:]{0,253}):(?<port>\\d{1,5})"
            + "(?:@\\d+(?:,(?<hostname>[-\\w.]{0,253})\\S*)?)? (?<flags>\\S{1,200}) \\S+ \\S+ \\S+"
            + " (?<epoch>\\d{1,18}) \\S+(?<slots>.*)");

    /// Parses a reply, without the nodes that are still in their handshake and have no ID yet.
    ///
    /// @throws IllegalArgumentException if the reply is malformed or too long
    public static List<SourceNode> parseAll(String reply) {
        // Count before parsing, which takes many times the memory of the text.
        if (reply.chars().filter(each -> each == ' ' || each == ',').count() > MAX_WORDS) {
            throw new IllegalArgumentException("CLUSTER NODES: expected at most " + MAX_WORDS + " words, got more");
        }
        List<SourceNode> nodes =
                reply.lines().flatMap(line -> parse(line).stream()).toList();
        if (nodes.size() > MAX_NODES) {
            throw new IllegalArgumentException(
                    "CLUSTER NODES: expected at most " + MAX_NODES + " nodes, got " + nodes.size());
        }
        if (nodes.stream().filter(SourceNode::isMyself).count() != 1) {
            throw new IllegalArgumentException("CLUSTER NODES: expected exactly one line with the flag myself");
        }
        return nodes;
    }

    private static Optional<SourceNode> parse(String line) {
        Matcher fields = LINE.matcher(line);
        if (!fields.matches()) {
            throw new IllegalArgumentException("CLUSTER NODES: expected a node, got '%.100s'".formatted(line));
        }
        List<String> flags = List.of(fields.group("flags").split(",", -1));
        if (flags.contains("handshake")) {
            return Optional.empty();
        }
        // Migrations follow the slots, as `[slot->-target]` or `[slot-<-source]`.
        String[] slotsAndMigrations = fields.group("slots").split("\\[", 2);
        String slots = slotsAndMigrations[0].strip().replace(' ', ',');
        return Optional.of(new SourceNode(
                fields.group("id"),
                SourceRoute.to(fields.group("host"), Integer.parseInt(fields.group("port"))),
                Objects.requireNonNullElse(fields.group("hostname"), ""),
                flags.contains("myself"),
                Long.parseLong(fields.group("epoch")),
                flags.contains("master") && !slots.isEmpty() ? SlotRanges.parse(slots) : new SlotRanges(List.of()),
                slotsAndMigrations.length > 1));
    }

    public Address address() {
        return route.address();
    }

    /// The ways to reach this node, in the order to try them. Empty if it has no address.
    ///
    /// @param acceptsOwnName whether its certificate may have a hostname or address that it announces
    public List<SourceRoute> routes(Predicate<String> acceptsOwnName) {
        if (address().host().isEmpty()) {
            return List.of();
        }
        List<String> hosts = hostname.isEmpty()
                ? List.of(address().host())
                : List.of(address().host(), hostname);
        Set<SourceRoute> routes = new LinkedHashSet<>(List.of(route));
        for (String host : hosts) {
            SourceRoute usual = SourceRoute.to(host, address().port());
            routes.add(usual);
            hosts.reversed().stream()
                    .filter(acceptsOwnName)
                    .forEach(name -> routes.add(new SourceRoute(usual.address(), Optional.of(name))));
        }
        return List.copyOf(routes);
    }

    public SourceNode at(SourceRoute reachedBy) {
        return new SourceNode(id, reachedBy, hostname, isMyself, configEpoch, slots, isMigrating);
    }
}
