package io.redisreplicaset.datanode.server;

import io.redisreplicaset.datanode.command.Client;
import io.redisreplicaset.datanode.command.NodeStats;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.engine.EngineCore;
import io.redisreplicaset.datanode.engine.EnginePart;
import io.redisreplicaset.datanode.engine.NodeLog;
import io.redisreplicaset.datanode.engine.member.SetMember;
import io.redisreplicaset.datanode.engine.replication.Replication;
import io.redisreplicaset.datanode.engine.upstream.LinkReport;
import io.redisreplicaset.datanode.keyspace.EvictionPolicy;
import io.redisreplicaset.datanode.membership.MasterRoute;
import io.redisreplicaset.datanode.membership.MembershipStatus;
import io.redisreplicaset.datanode.membership.SourceStage;
import io.redisreplicaset.datanode.transport.OwnerLoop;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Publishes what the owner is at each tick, and serves it on the admin port.
final class Admin implements EnginePart {
    /// A loop that has not turned for this long does not live: no command and no save may take as long.
    private static final long STUCK_NANOS = 30_000_000_000L;

    private final EngineCore core;
    private final OwnerLoop loop;
    private final Replication replication;
    private final Optional<Membership> membership;
    private volatile NodeView view = NodeView.starting();
    private @Nullable AdminServer server;

    /// Made when the first scrape comes: the library is larger than the server.
    private final class LazyMetrics {
        private @Nullable NodeMetrics metrics;

        synchronized String scrape() {
            NodeMetrics made = metrics;
            if (made == null) {
                made = new NodeMetrics(() -> view);
                metrics = made;
            }
            return made.scrape();
        }
    }

    Admin(EngineCore core, OwnerLoop loop, Replication replication, Optional<Membership> membership) {
        this.core = core;
        this.loop = loop;
        this.replication = replication;
        this.membership = membership;
    }

    /// @throws IOException the port can't be bound
    void open() throws IOException {
        int port = (int) core.settings().whole(Directives.ADMIN_PORT);
        if (port == 0) {
            return;
        }
        String host = core.settings().get(Directives.ADMIN_BIND);
        InetSocketAddress address = host.equals("*") ? new InetSocketAddress(port) : new InetSocketAddress(host, port);
        server = AdminServer.start(address, this::live, this::ready, new LazyMetrics()::scrape);
        core.log().log(NodeLog.Level.NOTICE, "Probes and metrics on port " + port);
    }

    void close() {
        AdminServer open = server;
        if (open != null) {
            open.stop();
        }
    }

    private AdminServer.Verdict live() {
        long sinceMillis = (core.clock().nanos() - loop.lastTurnNanos()) / 1_000_000;
        boolean turns = sinceMillis * 1_000_000 < STUCK_NANOS;
        return new AdminServer.Verdict(turns, "the loop turned " + sinceMillis + " ms ago");
    }

    private AdminServer.Verdict ready() {
        NodeView.Service now = view.service();
        AdminServer.Verdict live = live();
        return live.isGood()
                ? new AdminServer.Verdict(now.isReady(), now.isReady() ? now.role() : now.obstacle())
                : live;
    }

    @Override
    public void tick(long nowNanos) {
        view = look();
        if (core.log() instanceof LogWriter log) {
            log.role(!replication.writesHistory());
        }
    }

    private NodeView look() {
        Optional<MembershipStatus> status = membership.map(Membership::member).flatMap(SetMember::status);
        long replicas = core.clients().all().stream().filter(Client::isReplica).count();
        return new NodeView(
                service(status),
                member(status),
                keys(),
                memory(),
                traffic(replicas),
                replication(replicas),
                source(),
                core.certificates());
    }

    private NodeView.Service service(Optional<MembershipStatus> status) {
        String role = membership.isEmpty()
                ? (replication.isReplica() ? "replica" : "master")
                : status.map(present -> present.role().word()).orElse("starting");
        return new NodeView.Service(
                role,
                obstacle(role, status),
                core.isLoading(),
                status.map(MembershipStatus::writesOpen).orElse(role.equals("master")));
    }

    private static NodeView.Member member(Optional<MembershipStatus> status) {
        return status.map(present -> new NodeView.Member(present.epoch(), present.promisedEpoch(), present.intact()))
                .orElse(new NodeView.Member(0, 0, true));
    }

    private NodeView.Keys keys() {
        NodeStats stats = core.stats();
        return new NodeView.Keys(core.keyspace().size(), stats.expiredKeys, stats.keyspaceHits, stats.keyspaceMisses);
    }

    private NodeView.Memory memory() {
        return new NodeView.Memory(
                core.memoryUse().usedBytes(),
                core.memoryUse().maxBytes(),
                EvictionPolicy.of(core.settings().get(Directives.MAX_MEMORY_POLICY))
                        .takesAnyKey(),
                core.stats().evictedKeys,
                core.stats().errors().of("OOM"));
    }

    private NodeView.Traffic traffic(long replicas) {
        NodeStats stats = core.stats();
        return new NodeView.Traffic(
                core.clients().size() - replicas,
                core.heldReplies(),
                stats.connectionsReceived,
                stats.commandsProcessed,
                stats.netInputBytes,
                stats.netOutputBytes);
    }

    private NodeView.Replication replication(long replicas) {
        return new NodeView.Replication(
                replication.offset(),
                core.stream().allocatedBytes(),
                replication.link().downMillis(),
                replicas,
                core.stats().fullSyncs,
                core.stats().partialSyncs);
    }

    /// Why no client should be sent here; empty where nothing is against it.
    private String obstacle(String role, Optional<MembershipStatus> status) {
        if (core.isLoading()) {
            return core.loadProgress().text();
        }
        return switch (role) {
            case "master" ->
                status.filter(present -> !present.writesOpen() && !present.paused() && !isReadOnlyMaster())
                        .map(present -> "writes are closed: fewer than a majority of the set is heard")
                        .orElse("");
            case "replica" -> obstacleOfReplica();
            default -> "the node is " + role + ": it waits for its coordinator";
        };
    }

    /// Its set takes no writes because of a source, and it serves reads as ever.
    private boolean isReadOnlyMaster() {
        return membership
                .filter(present -> present.member().masterRoute() instanceof MasterRoute.Here)
                .isPresent();
    }

    private NodeView.Source source() {
        return membership
                .flatMap(present -> present.member().source())
                .map(report -> new NodeView.Source(
                        report.stage() != SourceStage.CUT_OVER,
                        report.stage() == SourceStage.YIELDED,
                        report.stage().needsSource() && !report.link().isWell(),
                        report.link().lagBytes(),
                        report.link().lagMillis()))
                .orElse(NodeView.Source.NONE);
    }

    private String obstacleOfReplica() {
        LinkReport link = replication.link();
        if (link.isSynced()) {
            return "";
        }
        return replication.isReplica()
                ? "the link to the upstream is " + link.status()
                : "a later epoch was promised: the node waits for its coordinator";
    }
}
