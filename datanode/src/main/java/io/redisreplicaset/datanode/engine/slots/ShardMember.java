package io.redisreplicaset.datanode.engine.slots;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.cluster.ClusterState;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.engine.limits.MemoryUse;
import io.redisreplicaset.datanode.engine.member.SavedState;
import io.redisreplicaset.datanode.engine.member.ShardControl;
import io.redisreplicaset.datanode.engine.port.EventLoopTask;
import io.redisreplicaset.datanode.engine.port.InfoLines;
import io.redisreplicaset.datanode.engine.port.InfoSource;
import io.redisreplicaset.datanode.engine.state.SlotRecordStore;
import io.redisreplicaset.datanode.login.InternalPassword;
import io.redisreplicaset.datanode.membership.HeartbeatAnswer;
import io.redisreplicaset.datanode.membership.LatencyAllowance;
import io.redisreplicaset.datanode.membership.NodeMembership;
import io.redisreplicaset.datanode.resp.MapWriter;
import io.redisreplicaset.datanode.slots.ElectedMaster;
import io.redisreplicaset.datanode.slots.Routes;
import io.redisreplicaset.datanode.slots.RoutingMap;
import io.redisreplicaset.datanode.slots.SlotCommand;
import io.redisreplicaset.datanode.slots.SlotMaster;
import io.redisreplicaset.datanode.slots.SlotMessage;
import io.redisreplicaset.datanode.slots.SlotRecord;
import io.redisreplicaset.datanode.slots.SlotReport;
import io.redisreplicaset.datanode.slots.SlotSet;
import io.redisreplicaset.datanode.slots.UnannouncedMaster;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Makes this node part of a sharded set. It applies the slot record and the routing map to the clients' view of the
/// cluster, and runs a [MasterSession] while the node is master.
public final class ShardMember implements ShardControl, EventLoopTask, InfoSource {
    /// How long a master that the operator has promoted waits for the operator's map before it announces itself.
    private static final long MAP_WAIT_NANOS = 6_000_000_000L;

    private final ShardParts parts;
    private final ClusterState cluster;
    private final InternalPassword password;
    private final SlotRecordStore store;
    private final ShardStream stream;
    private final MasterLinks links;
    private final Routes routes = new Routes();
    private final UnannouncedMaster unannounced = new UnannouncedMaster();
    private final ElectionAnnouncer announcer;
    private final MigrationLog log;
    private final SlotSaves saves;
    private @Nullable MasterSession session;
    private boolean repeatsRecord;
    private long promotedNanos;

    public ShardMember(
            ShardParts parts, ClusterState cluster, InternalPassword password, ShardLink.Connector connector) {
        this.parts = parts;
        this.cluster = cluster;
        this.password = password;
        this.store = parts.dataset().runtimeState().slotRecord();
        this.stream = new ShardStream(parts);
        this.links = new MasterLinks(connector, parts.env().log());
        this.announcer = new ElectionAnnouncer(connector);
        this.log = new MigrationLog(parts.env());
        this.saves = new SlotSaves(parts);
        store.connect(this::updateClientView, this::isOrWasMaster);
    }

    // ---- Following the node's role

    @Override
    public void booted(String nodeId) {
        cluster.nodeId(nodeId);
        saves.booted();
        parts.member().saved().restore(SavedState.Part.MAP, nodeId, text -> useMap(RoutingMap.parse(text)));
        updateClientView();
    }

    /// The record precedes the marker, so no node can have that marker and still trust the previous record.
    @Override
    public void unconfirm() {
        appendIfChanged(store.current().atPromotion(false));
    }

    @Override
    public void promoted(long epoch) {
        promotedNanos = parts.env().clock().nanos();
        endSession();
        SlotRecord record = store.current().atPromotion(true);
        appendIfChanged(record);
        if (!record.isConfirmed()) {
            parts.env().log().notice("Shard " + record.shard() + " serves no slots until the operator confirms them");
        }
        long isolationMillis = parts.env().settings().getLong(Directives.REPLICASET_ISOLATION_MILLIS);
        LatencyAllowance latency = LatencyAllowance.ofDetectionMillis(
                parts.env().settings().getLong(Directives.REPLICASET_DETECTION_MILLIS));
        KeyspaceSizes sizes = new KeyspaceSizes(parts);
        SlotMaster machine = new SlotMaster(
                epoch,
                record,
                sizes,
                saves,
                TimeUnit.MILLISECONDS.toNanos(isolationMillis),
                latency.extendNanos(SlotMaster.MAX_HOLD_NANOS, LatencyAllowance.HANDOVER_ROUND_TRIPS),
                parts.env().clock().nanos());
        session = new MasterSession(parts, links, log, machine, sizes, this::updateClientView);
        updateClientView();
    }

    private void appendIfChanged(SlotRecord record) {
        if (!record.equals(store.current())) {
            stream.append(record);
        }
    }

    /// While a set is being adopted, the replica may have passed the record in a release that ignores it.
    @Override
    public void replicaAttached() {
        repeatsRecord = store.current().served().equals(SlotSet.ALL);
    }

    @Override
    public long savedSlots() {
        return saves.announcement();
    }

    @Override
    public void peerAnswered(HeartbeatAnswer answer) {
        saves.peerAnswered(answer);
        if (answer.isOfSelfElectedMaster() && answer.committedEpoch() == answer.epoch()) {
            long now = parts.env().clock().nanos();
            unannounced.heard(
                    new ElectedMaster(cluster.shard(), answer.epoch(), answer.nodeId(), serviceStillWorks(now)), now);
        }
    }

    @Override
    public Optional<String> memberOfOtherShardWithout(String capability) {
        return cluster.map().flatMap(map -> map.memberWithout(capability, cluster.shard()));
    }

    /// A fenced master keeps its session, because it may resume its epoch.
    private boolean isOrWasMaster() {
        return parts.member().membership().filter(NodeMembership::isOrWasMaster).isPresent();
    }

    private void endSession() {
        if (session != null) {
            session.close();
            session = null;
        }
    }

    private void updateClientView() {
        SlotSet held = session == null ? SlotSet.EMPTY : session.held();
        SlotSet waiting = session == null ? SlotSet.EMPTY : session.machine().waiting();
        boolean isHolding = !held.isEmpty() || !waiting.isEmpty();
        log.holding(isHolding);
        cluster.serve(store.current(), held, waiting);
    }

    // ---- Commands

    @Override
    public void run(Invocation in) {
        if (in.is(1, "slots")) {
            runForOperator(in);
        } else if (in.is(1, "elected")) {
            ElectedMaster master = parse(ElectedMaster::parse, words(in, 2));
            unannounced.received(master, parts.env().clock().nanos());
            learn(master);
            in.reply().ok();
        } else if (session == null) {
            throw new ErrorReply(LinkInbox.NOT_MASTER);
        } else if (in.is(1, "import") && in.request().length(3) == 0) {
            session.onProbe(in.client());
        } else if (in.is(1, "import")) {
            in.secret(3);
            session.onChunk(in.client(), in.text(2), in.bytes(3), in.count() > 4 ? in.longArgument(4) : 0);
        } else {
            session.onMessage(in.client(), parse(SlotMessage::parse, words(in, 2)));
        }
    }

    private void runForOperator(Invocation in) {
        List<String> words = words(in, 3);
        if (in.is(3, "map") && words.size() == 2) {
            in.secret(4);
            replaceMap(words.getLast());
        } else if (!in.is(3, "report")) {
            SlotCommand command = parse(SlotCommand::parse, words);
            if (session != null) {
                session.execute(command);
            }
        }
        MapWriter reply = new MapWriter(in.reply());
        report().forEach(reply::text);
        reply.end();
    }

    /// Unlike [Invocation#text], this does not truncate long lists of slots.
    private static List<String> words(Invocation in, int first) {
        return IntStream.range(first, in.count())
                .mapToObj(index -> new String(in.bytes(index), StandardCharsets.UTF_8))
                .toList();
    }

    private static <T, R> R parse(Function<T, R> parser, T input) {
        try {
            return parser.apply(input);
        } catch (IllegalArgumentException invalid) {
            throw new ErrorReply("ERR " + invalid.getMessage());
        }
    }

    private void replaceMap(String sealed) {
        String text = password.unseal(sealed)
                .orElseThrow(() -> new ErrorReply("ERR the routing map is not sealed with the password of this node"));
        useMap(parse(RoutingMap::parse, text));
        parts.member().saved().save(SavedState.Part.MAP, cluster.nodeId(), text);
    }

    private void useMap(RoutingMap next) {
        password.replaceForShards(next.passwords());
        routes.push(next);
        applyRoutes();
    }

    private void learn(ElectedMaster master) {
        if (routes.learn(master, parts.env().clock().nanos())) {
            parts.env()
                    .log()
                    .notice("Routing shard " + master.shard() + " to " + master.nodeId() + ", its master of epoch "
                            + master.epoch()
                            + (master.keepsService() ? "; clients keep the Service" : "; clients get its pod address"));
            applyRoutes();
        }
    }

    private void applyRoutes() {
        RoutingMap current = routes.current().orElseThrow();
        cluster.map(current);
        links.update(current);
    }

    private Map<String, String> report() {
        MemoryUse memory = parts.memoryLimits().use();
        SlotReport node = new SlotReport(
                cluster.map().map(RoutingMap::id).orElse(""),
                memory.usedBytes(),
                memory.maxBytes(),
                cluster.crossSlotRequests());
        Map<String, String> fields = session == null || stream.committedOffset() == 0
                ? node.fields()
                : session.machine().report(node, parts.env().clock().nanos());
        log.lastConflict().ifPresent(text -> fields.put("conflict", text));
        return fields;
    }

    // ---- Running from the event loop

    @Override
    public void tick(long nowNanos) {
        saves.tick();
        announceElection(nowNanos);
        if (routes.expire(nowNanos)) {
            parts.env().log().notice("A master has stopped announcing itself: routing its shard by the operator's map");
            applyRoutes();
        }
        if (session == null) {
            return;
        }
        links.checkDeadlines(nowNanos);
        session.tick(nowNanos);
        if (repeatsRecord && stream.mayAppend()) {
            repeatsRecord = false;
            stream.append(store.current());
        }
    }

    private void announceElection(long nowNanos) {
        Optional<ElectedMaster> master = ownAnnouncement(nowNanos).or(() -> unannounced.due(nowNanos));
        if (master.isEmpty()) {
            announcer.stop();
            return;
        }
        learn(master.get());
        List<RoutingMap.Node> others = routes.recipientsOf(master.get()).stream()
                .filter(node -> !node.nodeId().equals(cluster.nodeId()))
                .toList();
        announcer.announce(master.get(), others, nowNanos);
    }

    /// Waits for the marker's commit, so that clients are not sent to a winner that cannot serve them.
    private Optional<ElectedMaster> ownAnnouncement(long nowNanos) {
        return parts.member()
                .membership()
                .filter(_ -> session != null && stream.committedOffset() > 0)
                .filter(node -> node.isSelfElected() || nowNanos - promotedNanos >= MAP_WAIT_NANOS)
                .map(node -> new ElectedMaster(
                        cluster.shard(),
                        node.upstreamEpoch(),
                        cluster.nodeId(),
                        !node.isSelfElected() || serviceStillWorks(nowNanos)));
    }

    /// Only the operator moves the Service. After a self-election it works while the old master proxies.
    private boolean serviceStillWorks(long nowNanos) {
        NodeMembership self = parts.member().membership().orElseThrow();
        return routes.pushedMaster(cluster.shard())
                .filter(old -> old.nodeId().equals(self.nodeId()) || self.leadsToMaster(old.nodeId(), nowNanos))
                .isPresent();
    }

    @Override
    public void endOfIteration(long nowNanos) {
        if (session == null) {
            return;
        }
        if (isOrWasMaster()) {
            session.endOfIteration(nowNanos);
        } else {
            endSession();
            updateClientView();
        }
    }

    @Override
    public long nanosUntilNextRun(long nowNanos) {
        return session == null ? Long.MAX_VALUE : session.nanosUntilNextRun(nowNanos);
    }

    @Override
    public void onClientDisconnected(Client client) {
        if (session != null) {
            session.onDisconnected(client);
        }
    }

    // ---- INFO and metrics

    @Override
    public ShardControl.Stats stats() {
        SlotRecord record = store.current();
        int migratingSlots = Optional.ofNullable(session)
                .flatMap(master -> master.machine().outgoing())
                .or(() -> record.pending().map(SlotRecord.Pending::migration))
                .map(migration -> migration.slots().size())
                .orElse(0);
        return log.stats(record.served().size(), migratingSlots);
    }

    @Override
    public void describe(String section, InfoLines lines) {
        if (!section.equals("replicaset")) {
            return;
        }
        SlotRecord record = store.current();
        ShardControl.Stats stats = stats();
        lines.add("shard", record.shard())
                .add("slots_term", record.term())
                .add("slots_confirmed", record.isConfirmed() && !record.isAbsent())
                .add("slots_served", stats.servedSlots())
                .add("slots_migrating", stats.migratingSlots())
                .add("slots_hidden_keys", parts.dataset().keyspace().keysIn(record.hidden()))
                .add("slot_migrations_completed", stats.completedMigrations())
                .add("slot_migrations_failed", stats.failedMigrations())
                .add("slot_migration_sent_bytes", stats.sentBytes())
                .add("slot_migration_hold_usec", TimeUnit.NANOSECONDS.toMicros(stats.holdNanos()))
                .add("slot_migration_last_hold_usec", TimeUnit.NANOSECONDS.toMicros(log.lastHoldNanos()));
    }
}
