package io.redisreplicaset.operator.shardcoordinator;

import io.redisreplicaset.operator.api.Bounds;
import io.redisreplicaset.operator.api.ClusterSourceStatus.Master;
import io.redisreplicaset.operator.clusterimport.SourceNode;
import io.redisreplicaset.operator.clusterimport.SourceRoute;
import io.redisreplicaset.operator.clusterimport.SourceSurvey;
import io.redisreplicaset.operator.clusterimport.SourceSurvey.Kind;
import io.redisreplicaset.operator.failure.PlainReason;
import io.redisreplicaset.operator.node.ReplyBudget;
import io.redisreplicaset.operator.source.SourceAccess;
import io.redisreplicaset.operator.tls.ClientTls;
import io.redisreplicaset.operator.tls.InvalidTlsSecretException;
import io.redisreplicaset.operator.topology.model.Address;
import java.io.IOException;
import java.net.ProtocolException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/// Makes one survey of the Redis Cluster being imported. It blocks, and visits the nodes in parallel.
final class SourceSurveyor {
    /// How many other nodes are asked for the list of nodes while the one in `spec.source` is unreachable.
    private static final int MAX_FALLBACKS = 4;

    /// Enough for all masters of the largest cluster. They are visited first, so no replica delays their closing.
    private static final int MAX_CONNECTIONS = Bounds.MAX_SHARDS;

    private final ReplyBudget budget;
    private final Semaphore connections = new Semaphore(MAX_CONNECTIONS);
    private final SourceAccess.Known access;
    private final Optional<SSLContext> tls;
    private final List<SourceRoute> lastRoutes;
    private final Set<String> closedIds;
    private final Map<String, String> failuresById = new ConcurrentSkipListMap<>();
    private final Map<String, Address> mentionedById = new ConcurrentHashMap<>();
    private final AtomicInteger unsavedNodes = new AtomicInteger();
    private boolean isNamedNodeUp;

    private SourceSurveyor(
            SourceAccess.Known access, List<SourceNode> lastReached, Set<String> closedIds, ReplyBudget budget)
            throws InvalidTlsSecretException {
        this.budget = budget;
        this.closedIds = closedIds;
        this.access = access;
        this.lastRoutes = lastReached.stream().map(SourceNode::route).toList();
        this.tls = access.field("tls-name").isEmpty()
                ? Optional.empty()
                : Optional.of(
                        ClientTls.forSource(access.field("tls-ca"), access.field("tls-cert"), access.field("tls-key")));
    }

    /// Returns the survey, in which every error is a failure.
    ///
    /// @param masters the masters that the shards follow. A cluster that knows none of them is left untouched
    /// @param lastReached the nodes of the previous survey
    /// @param closedIds the nodes that this set has closed, until one is found open. The survey updates it from
    ///     several threads
    static SourceSurvey survey(
            Kind kind,
            SourceAccess.Known access,
            List<Master> masters,
            List<SourceNode> lastReached,
            Set<String> closedIds,
            ReplyBudget budget) {
        try {
            SourceSurveyor surveyor = new SourceSurveyor(access, lastReached, closedIds, budget);
            return surveyor.visitCluster(kind, surveyor.findNodes(masters));
        } catch (IOException | InvalidTlsSecretException | RuntimeException failed) {
            return SourceSurvey.failed(kind, PlainReason.of(failed));
        }
    }

    private List<SourceNode> findNodes(List<Master> masters) throws IOException {
        Address named = new Address(access.field("host"), Integer.parseInt(access.field("port")));
        List<SourceNode> nodes;
        try {
            nodes = listedBy(new SourceRoute(named, Optional.empty()));
            isNamedNodeUp = true;
        } catch (IOException unreachable) {
            Stream<SourceRoute> others =
                    Stream.concat(lastRoutes.stream(), masters.stream().map(SourceRoute::to));
            return others.distinct()
                    .limit(MAX_FALLBACKS)
                    .map(this::listedIfReachable)
                    .filter(listed -> includesAny(listed, masters))
                    .findFirst()
                    .orElseThrow(() -> new IOException(named + ": " + PlainReason.of(unreachable)));
        }
        if (!masters.isEmpty() && !includesAny(nodes, masters)) {
            throw new ProtocolException(named + " is not in the cluster that the import began with. Correct"
                    + " spec.source, or import again into a set of another name");
        }
        return nodes;
    }

    private static boolean includesAny(List<SourceNode> nodes, List<Master> masters) {
        Set<String> ids = nodes.stream().map(SourceNode::id).collect(Collectors.toSet());
        return masters.stream().map(Master::id).anyMatch(ids::contains);
    }

    private List<SourceNode> listedIfReachable(SourceRoute route) {
        try {
            return listedBy(route);
        } catch (IOException unreachable) {
            return List.of();
        }
    }

    private List<SourceNode> listedBy(SourceRoute route) throws IOException {
        try (SourceConnection connection = SourceConnection.open(List.of(route), access, tls, budget)) {
            return connection.nodes().stream()
                    .map(node -> node.isMyself() && node.address().host().isEmpty() ? node.at(route) : node)
                    .toList();
        }
    }

    private SourceSurvey visitCluster(Kind kind, List<SourceNode> listed) {
        List<SourceNode> reached = kind == Kind.CLOSE ? closeAll(listed) : visitAll(kind, listed);
        listed.forEach(node -> mentionedById.remove(node.id()));
        mentionedById.forEach((id, address) -> fail(id, address, "only some nodes of the source list it"));
        return new SourceSurvey(kind, reached, List.copyOf(failuresById.values()), unsavedNodes.get(), isNamedNodeUp);
    }

    /// Closes the master of slot 0 before all others. Its yield thus decides between two sets that cut over at once.
    private List<SourceNode> closeAll(List<SourceNode> listed) {
        Map<Boolean, List<SourceNode>> byIsFirst = listed.stream()
                .collect(Collectors.partitioningBy(node -> node.slots().contains(0)));
        List<SourceNode> reached = new ArrayList<>(visitAll(Kind.CLOSE, byIsFirst.getOrDefault(true, List.of())));
        if (failuresById.isEmpty()
                && reached.stream().noneMatch(node -> node.slots().contains(0))) {
            failuresById.put("", "slot 0 has no master, or has just changed it");
        }
        reached.addAll(
                visitAll(failuresById.isEmpty() ? Kind.CLOSE : Kind.READ, byIsFirst.getOrDefault(false, List.of())));
        // A replica may have been promoted, and have accepted writes, after it replied and before it was closed.
        return visitAll(Kind.READ, reached);
    }

    private List<SourceNode> visitAll(Kind kind, List<SourceNode> nodes) {
        List<Future<Optional<SourceNode>>> visits;
        AtomicInteger slotRanges = new AtomicInteger();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            visits = nodes.stream()
                    .sorted(Comparator.comparing(node -> node.slots().isEmpty()))
                    .map(node -> submitWithPermit(threads, () -> visit(kind, node, slotRanges)))
                    .toList();
        }
        return visits.stream()
                .flatMap(visit -> visit.resultNow().stream())
                .sorted(Comparator.comparing(SourceNode::id))
                .toList();
    }

    /// Takes the permit on the caller's thread, so that visits begin in the order of the calls.
    private <T> Future<T> submitWithPermit(ExecutorService threads, Supplier<T> visit) {
        connections.acquireUninterruptibly();
        return threads.submit(() -> {
            try {
                return visit.get();
            } finally {
                connections.release();
            }
        });
    }

    /// Returns the node's own description, even if it then refuses to be closed.
    ///
    /// @param slotRanges counts the ranges that the nodes of this round claim
    private Optional<SourceNode> visit(Kind kind, SourceNode listed, AtomicInteger slotRanges) {
        Optional<SourceNode> own = Optional.empty();
        // The route that worked last goes first, because the source logs every failed handshake.
        List<SourceRoute> routes = listed.routes(access::acceptsOwnName).stream()
                .sorted(Comparator.comparing(route -> !lastRoutes.contains(route)))
                .toList();
        try (SourceConnection connection = SourceConnection.open(routes, access, tls, budget)) {
            SourceNode found = identify(listed, connection.nodes());
            if (slotRanges.addAndGet(found.slots().ranges().size()) > SourceNode.MAX_SLOT_RANGES) {
                throw new ProtocolException("the nodes claim more than " + SourceNode.MAX_SLOT_RANGES + " slot ranges");
            }
            own = Optional.of(found.at(connection.route()));
            applyFence(
                    kind,
                    listed.id(),
                    new SourceFence(connection, access, !own.get().slots().isEmpty()));
        } catch (IOException | IllegalArgumentException failed) {
            fail(listed.id(), listed.address(), PlainReason.of(failed));
        }
        return own;
    }

    private void applyFence(Kind kind, String id, SourceFence fence) throws IOException {
        if (closedIds.contains(id) && fence.isOpen()) {
            // The source may have been reopened, which the replicas of a set do not show.
            closedIds.clear();
        }
        if (kind == Kind.CHECK) {
            fence.check(closedIds.contains(id));
        }
        if (kind == Kind.CLOSE) {
            if (!fence.close()) {
                unsavedNodes.incrementAndGet();
            }
            closedIds.add(id);
        }
    }

    /// The address of a dead node may now belong to an unrelated server, which must not be closed.
    private SourceNode identify(SourceNode listed, List<SourceNode> reply) throws ProtocolException {
        SourceNode own = reply.stream()
                .filter(node -> node.isMyself() && node.id().equals(listed.id()))
                .findFirst()
                .orElseThrow(() -> new ProtocolException("another node has that address now"));
        // A cluster lists at most `MAX_NODES`, so one more shows that its nodes disagree.
        reply.stream()
                .takeWhile(_ -> mentionedById.size() <= SourceNode.MAX_NODES)
                .forEach(node -> mentionedById.put(node.id(), node.address()));
        return own;
    }

    private void fail(String id, Address address, String why) {
        failuresById.put(id, "node %s at %s fails: %.500s".formatted(id, address, why));
    }
}
