package io.redisreplicaset.datanode.server.admin;

import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.ClientRegistry;
import io.redisreplicaset.datanode.command.stats.NodeStats;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.engine.limits.MemoryUse;
import io.redisreplicaset.datanode.engine.member.Activity;
import io.redisreplicaset.datanode.engine.member.ReplicaSetMember;
import io.redisreplicaset.datanode.engine.member.ShardControl;
import io.redisreplicaset.datanode.engine.port.BusyLimits;
import io.redisreplicaset.datanode.engine.port.Environment;
import io.redisreplicaset.datanode.engine.port.EventLoopTask;
import io.redisreplicaset.datanode.engine.port.NodeLog;
import io.redisreplicaset.datanode.engine.propagation.WritePath;
import io.redisreplicaset.datanode.engine.replication.Replication;
import io.redisreplicaset.datanode.engine.state.Dataset;
import io.redisreplicaset.datanode.engine.state.Diagnostics;
import io.redisreplicaset.datanode.keyspace.EvictionPolicy;
import io.redisreplicaset.datanode.membership.MembershipStatus;
import io.redisreplicaset.datanode.membership.NodeMembership;
import io.redisreplicaset.datanode.membership.Readiness;
import io.redisreplicaset.datanode.membership.SourceStage;
import io.redisreplicaset.datanode.server.member.Membership;
import io.redisreplicaset.datanode.server.process.LogWriter;
import io.redisreplicaset.datanode.transport.MainEventLoop;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Publishes the node's status on each tick, and serves it as probes and metrics on the admin port.
public final class Admin implements EventLoopTask {
    /// The probes consider the event loop stuck if it has not run for this long. If the configured time limit for
    /// one command is longer, that limit applies instead.
    private static final long STUCK_MILLIS = 30_000;

    private static final long SCRIPT_VIEW_NANOS = 100_000_000;

    private final Environment env;
    private final Diagnostics diagnostics;
    private final Dataset dataset;
    private final WritePath writePath;
    private final MemoryUse memoryUse;
    private final ClientRegistry clients;
    private final MainEventLoop loop;
    private final Replication replication;
    private final Optional<Membership> membership;
    private final BusyLimits limits;
    private volatile boolean hasPeers;
    private long nextScriptViewNanos;
    private volatile NodeView view = NodeView.starting();
    private @Nullable AdminServer server;

    /// Creates the Prometheus registry only on the first scrape, so that a node without monitoring never loads the
    /// large metrics library.
    private final class LazyMetrics {
        private @Nullable NodeMetrics metrics;

        synchronized String scrape() {
            NodeMetrics made = metrics;
            if (made == null) {
                made = new NodeMetrics(() -> view, Admin.this::activity);
                metrics = made;
            }
            return made.scrape();
        }
    }

    public Admin(
            Environment env,
            Diagnostics diagnostics,
            Dataset dataset,
            WritePath writePath,
            MemoryUse memoryUse,
            ClientRegistry clients,
            MainEventLoop loop,
            Replication replication,
            Optional<Membership> membership) {
        this.env = env;
        this.diagnostics = diagnostics;
        this.dataset = dataset;
        this.writePath = writePath;
        this.memoryUse = memoryUse;
        this.clients = clients;
        this.loop = loop;
        this.replication = replication;
        this.membership = membership;
        this.limits = BusyLimits.of(env.settings());
    }

    /// Starts serving probes and metrics, unless `admin-port` is 0.
    ///
    /// @throws IOException the port can't be bound
    public void open() throws IOException {
        int port = (int) env.settings().getLong(Directives.ADMIN_PORT);
        if (port == 0) {
            return;
        }
        String host = env.settings().get(Directives.ADMIN_BIND);
        InetSocketAddress address = host.equals("*") ? new InetSocketAddress(port) : new InetSocketAddress(host, port);
        server = AdminServer.start(address, this::live, this::ready, new LazyMetrics()::scrape);
        env.log().log(NodeLog.Level.NOTICE, "Probes and metrics on port " + port);
    }

    public void close() {
        AdminServer open = server;
        if (open != null) {
            open.stop();
        }
    }

    private Activity activity() {
        return Activity.of(diagnostics.busy(), view.delays().link(), env.clock().nanos());
    }

    /// Answers the liveness probe. A long command does not fail the probe on a node that has peers. The master and
    /// its replicas run that command at about the same time, so the kubelets would restart them all. The operator
    /// handles such restarts instead, and keeps acknowledged writes on a majority.
    private AdminServer.ProbeResult live() {
        long busyMillis = activity().busyMillis();
        return hasPeers && busyMillis > 0
                ? new AdminServer.ProbeResult(true, "busy for " + busyMillis + " ms")
                : loopRuns();
    }

    private AdminServer.ProbeResult loopRuns() {
        long sinceMillis = (env.clock().nanos() - loop.lastIterationNanos()) / 1_000_000;
        return new AdminServer.ProbeResult(
                sinceMillis < Math.max(STUCK_MILLIS, limits.busyMillis()),
                "the event loop last ran " + sinceMillis + " ms ago");
    }

    private AdminServer.ProbeResult ready() {
        NodeView.Service now = view.service();
        AdminServer.ProbeResult runs = loopRuns();
        if (!runs.isGood()) {
            return runs;
        }
        Activity activity = activity();
        if (now.isReady()
                && membership.isPresent()
                && Readiness.isStalled(activity.stalledMillis(), limits.detectionMillis())) {
            return new AdminServer.ProbeResult(
                    false, "the replication stream is not applied: " + activity.stallReason());
        }
        return new AdminServer.ProbeResult(now.isReady(), now.isReady() ? now.role() : now.notReadyReason());
    }

    @Override
    public void tick(long nowNanos) {
        view = buildView();
        if (env.log() instanceof LogWriter log) {
            log.role(!replication.producesStream());
        }
    }

    @Override
    public void duringScript(long nowNanos) {
        if (nowNanos >= nextScriptViewNanos) {
            nextScriptViewNanos = nowNanos + SCRIPT_VIEW_NANOS;
            view = buildView();
        }
    }

    private NodeView buildView() {
        Optional<MembershipStatus> status = membership.map(Membership::member).flatMap(ReplicaSetMember::status);
        hasPeers = status.filter(present -> !present.peers().isEmpty()).isPresent();
        long replicas = clients.all().stream().filter(Client::isReplica).count();
        return new NodeView(
                service(status),
                member(status),
                keys(),
                memory(),
                traffic(replicas),
                replication(replicas),
                source(),
                membership.map(present -> present.member().shardStats()).orElse(ShardControl.Stats.NONE),
                new NodeView.Delays(
                        replication.link(), diagnostics.stats().busyMillis, diagnostics.stats().scriptsKilled),
                diagnostics.cpu().report(),
                diagnostics.identity().certificates());
    }

    private NodeView.Service service(Optional<MembershipStatus> status) {
        String role = membership.isEmpty()
                ? (replication.isReplica() ? "replica" : "master")
                : status.map(present -> present.role().word()).orElse("starting");
        return new NodeView.Service(
                role,
                notReadyReason().orElse(""),
                dataset.state().isLoading(),
                status.map(MembershipStatus::writesOpen).orElse(role.equals("master")));
    }

    private static NodeView.Member member(Optional<MembershipStatus> status) {
        return status.map(present -> new NodeView.Member(present.epoch(), present.promisedEpoch(), present.intact()))
                .orElse(new NodeView.Member(0, 0, true));
    }

    private NodeView.Keys keys() {
        NodeStats stats = diagnostics.stats();
        return new NodeView.Keys(
                dataset.keyspace().size(), stats.expiredKeys, stats.keyspaceHits, stats.keyspaceMisses);
    }

    private NodeView.Memory memory() {
        return new NodeView.Memory(
                memoryUse.countedBytes(),
                memoryUse.maxBytes(),
                memoryUse.socketBytes(),
                EvictionPolicy.of(env.settings().get(Directives.MAX_MEMORY_POLICY))
                        .isAllKeys(),
                diagnostics.stats().evictedKeys,
                diagnostics.stats().evictedClients,
                diagnostics.stats().errors().of("OOM"),
                diagnostics.stats().memoryRefusals,
                diagnostics.stats().partialRequests,
                diagnostics.stats().rolledBackRequests,
                diagnostics.stats().abandonedWrites,
                diagnostics.stats().queryLimitDisconnections + diagnostics.stats().outputLimitDisconnections,
                memoryUse.spill().bytes());
    }

    private NodeView.Traffic traffic(long replicas) {
        NodeStats stats = diagnostics.stats();
        return new NodeView.Traffic(
                clients.size() - replicas,
                writePath.replyGate().heldReplies(),
                stats.connectionsReceived,
                stats.commandsProcessed,
                stats.netInputBytes,
                stats.netOutputBytes);
    }

    private NodeView.Replication replication(long replicas) {
        return new NodeView.Replication(
                replication.offset(),
                writePath.stream().allocatedBytes(),
                replication.link().downMillis(),
                replicas,
                diagnostics.stats().fullSyncs,
                diagnostics.stats().partialSyncs,
                diagnostics.stats().fullSyncLog().totals(),
                replication.backlogReport());
    }

    /// Whether the data node was ready for clients at the last tick.
    public boolean wasReady() {
        return view.service().isReady();
    }

    /// Why the readiness probe fails; empty if it passes. Main thread only.
    public Optional<String> notReadyReason() {
        if (dataset.state().isLoading()) {
            return Optional.of(dataset.loadProgress().text());
        }
        String link = replication.link().status();
        if (membership.isEmpty()) {
            return replication.isReplica() ? Readiness.linkObstacle(link) : Optional.empty();
        }
        Optional<NodeMembership> member = membership.get().member().membership();
        return member.isPresent()
                ? member.get().readiness().obstacle(link, env.clock().nanos())
                : Optional.of("the node is starting: waiting for the coordinator to assign a role");
    }

    private NodeView.Source source() {
        return membership
                .flatMap(present -> present.member().source())
                .map(report -> new NodeView.Source(
                        report.stage() != SourceStage.CUT_OVER,
                        report.stage() == SourceStage.YIELDED,
                        report.stage().needsSource() && !report.link().isHealthy(),
                        report.link().lagBytes(),
                        report.link().lagMillis()))
                .orElse(NodeView.Source.NONE);
    }
}
