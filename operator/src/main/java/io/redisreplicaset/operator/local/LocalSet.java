package io.redisreplicaset.operator.local;

import com.sun.management.OperatingSystemMXBean;
import io.redisreplicaset.operator.api.FailoverKind;
import io.redisreplicaset.operator.api.FailoverStatus;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.SetCondition;
import io.redisreplicaset.operator.coordinator.RuntimeConfigSync;
import io.redisreplicaset.operator.coordinator.RuntimeNode;
import io.redisreplicaset.operator.coordinator.SetRuntime;
import io.redisreplicaset.operator.coordinator.SourceSync;
import io.redisreplicaset.operator.desired.Labels;
import io.redisreplicaset.operator.desired.NodeArguments;
import io.redisreplicaset.operator.desired.PodRevision;
import io.redisreplicaset.operator.desired.RestartRequest;
import io.redisreplicaset.operator.failover.FailoverStep;
import io.redisreplicaset.operator.failure.Obstacle;
import io.redisreplicaset.operator.local.StateFile.State;
import io.redisreplicaset.operator.page.DashboardSet;
import io.redisreplicaset.operator.page.SetJournal;
import io.redisreplicaset.operator.resource.HealthReport;
import io.redisreplicaset.operator.resource.IntentReader;
import io.redisreplicaset.operator.resource.SizeEvents;
import io.redisreplicaset.operator.resource.StatusRecordCodec;
import io.redisreplicaset.operator.resource.StatusReport;
import io.redisreplicaset.operator.source.SourceAccess;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.Address;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.FailoverTimeline;
import io.redisreplicaset.operator.topology.model.SetIntent;
import io.redisreplicaset.operator.topology.model.SetRecord;
import java.lang.management.ManagementFactory;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// The runtime for a replica set whose data nodes are local processes. Thread-safe.
final class LocalSet implements SetRuntime {
    /// The data of all nodes together may use 1/`MEMORY_PART` of the machine's memory.
    private static final int MEMORY_PART = 2;

    /// The JVM's loopback address, on which the proxies listen too.
    static final String HOST = InetAddress.getLoopbackAddress() instanceof Inet6Address ? "::1" : "127.0.0.1";

    private final LocalOptions options;
    private final LocalDirectory directory;
    private final StateFile state;
    private final InstantSource clock;
    private final Owner owner;
    private final Proxies proxies;
    private final ProfileFile profile;
    private final RuntimeConfigSync profiles;
    private final LocalSource source;
    private final SetJournal journal = new SetJournal();
    private volatile Runnable wakeup = () -> {};
    private final Map<String, NodeProcess> nodes = new ConcurrentHashMap<>();
    private final Map<String, Label> labels = new ConcurrentHashMap<>();
    private final ReentrantLock routingLock = new ReentrantLock();
    private volatile RedisReplicaSet set;
    private boolean mayCreate = true;
    private volatile boolean routesAreFrozen;
    private List<Obstacle> failedActions = List.of();

    /// The last value of the [RestartRequest] annotation. Any change to this field restarts the nodes, so it keeps
    /// its value when the user removes the annotation.
    private volatile String restart;

    /// The role by which clients are routed to one node process, like a pod label. It does not survive a restart:
    /// the new process is not master and has stale data, so it gets no clients until it is given a role again.
    ///
    /// @param proxiesClients whether this is a former master that forwards its clients to the new one after a
    ///     switchover. After a failover the old master may be frozen, so its connections are closed instead
    private record Label(NodeRole role, String incarnation, boolean proxiesClients) {}

    /// The proxies for the master port and the replica port, which route by role label.
    record Proxies(LocalServiceProxy master, LocalServiceProxy replicas) {}

    /// What a replica set gets from the run, or a shard from its sharded set.
    ///
    /// @param onChange called when the view or the status may have changed
    /// @param setCount how many replica sets share the machine's memory
    /// @param naming adds the name under which a cut-over closes the source
    record Owner(
            Consumer<Action.Emit> events,
            Runnable onChange,
            IntSupplier setCount,
            UnaryOperator<SourceAccess> naming) {}

    /// Adds the progress of configuration changes and of `spec.source` to a status. [#advanceChanges] sets this
    /// function, and `report` applies it.
    private UnaryOperator<RedisReplicaSetStatus> describeChanges = UnaryOperator.identity();

    /// The generation that the last [#advanceChanges] worked on.
    private long advancedGeneration;

    LocalSet(
            LocalOptions options,
            RedisReplicaSet set,
            LocalDirectory directory,
            StateFile state,
            InstantSource clock,
            Proxies proxies,
            Owner owner) {
        this.options = options;
        this.set = set;
        this.restart = RestartRequest.on(set).orElse("");
        this.directory = directory;
        this.state = state;
        this.clock = clock;
        this.proxies = proxies;
        this.owner = owner;
        this.profile = new ProfileFile(directory.profileFile(), () -> this.set.getSpec(), clock.instant());
        this.profiles = new RuntimeConfigSync(this, profile, clock);
        this.source = new LocalSource(this, clock, owner.naming());
    }

    /// Returns when the configuration or the external source must be reconciled again, but no later than `latest`.
    Instant nextReconcile(Instant latest) {
        return profiles.nextReconcile(source.nextReconcile(latest));
    }

    /// Sets the listener for changes to the node processes or the spec.
    ///
    /// @param listener called when a process starts, exits or changes readiness, and when the spec changes
    void whenChanged(Runnable listener) {
        wakeup = listener;
    }

    /// Sets the desired state and triggers a reconcile.
    void apply(RedisReplicaSet wanted) {
        set = wanted;
        RestartRequest.on(wanted).ifPresent(value -> restart = value);
        wakeup.run();
    }

    /// The resource as an API server would show it.
    RedisReplicaSet resource() {
        RedisReplicaSet shown = new RedisReplicaSet();
        State now = state.state();
        RedisReplicaSet wanted = set;
        shown.setMetadata(wanted.getMetadata());
        shown.getMetadata().setUid(now.setId());
        shown.getMetadata().setCreationTimestamp(now.createdAt().toString());
        shown.setSpec(wanted.getSpec());
        shown.setStatus(now.status());
        return shown;
    }

    /// Resets the status left by the previous run, but keeps the failover state such as epochs.
    void begin() {
        State now = state.state();
        replaceStatus(
                now,
                now.status().toBuilder()
                        .phase(Phase.CREATING)
                        .phaseReason("its processes are being started")
                        .replicas(0)
                        .readyReplicas(0)
                        .updatedReplicas(0)
                        .nodes(List.of())
                        .build());
    }

    boolean isPaused() {
        return set.getSpec().paused();
    }

    /// Writes the status of a paused replica set.
    void reportPaused(Optional<String> warning) {
        State now = state.state();

        long generation = set.getMetadata().getGeneration();
        replaceStatus(now, StatusReport.paused(now.status(), warning, clock.instant(), generation));
    }

    List<NodeProcess> processes() {
        return List.copyOf(nodes.values());
    }

    Optional<NodeProcess> process(String node) {
        return Optional.ofNullable(nodes.get(node));
    }

    /// Prepares a simulated network partition of the node, without applying it.
    NodePartition partitionOf(NodeProcess node) {
        return new NodePartition(node.command().port(), setId(), directory.password(), profile::stored);
    }

    /// Returns the replica set's data for the dashboard.
    DashboardSet shown(Supplier<Optional<ClusterView>> view) {
        return new DashboardSet(setName(), "port " + options.masterPort(), resource(), view, journal);
    }

    /// The processes that have the master's role label.
    Stream<NodeProcess> masters() {
        return processes().stream().filter(node -> role(node).equals(Optional.of(NodeRole.MASTER)));
    }

    private Optional<NodeRole> role(NodeProcess node) {
        return labelOf(node).map(Label::role);
    }

    private Optional<Label> labelOf(NodeProcess node) {
        return Optional.ofNullable(labels.get(node.command().name()))
                .filter(label -> label.incarnation().equals(node.incarnation()));
    }

    /// Formats the data nodes as table rows.
    List<String> nodeLines() {
        return SetColumns.nodes(
                resource(),
                name -> nodes.containsKey(name) ? nodes.get(name).command().port() : 0,
                name -> nodes.containsKey(name) ? nodes.get(name).pid() : 0);
    }

    @Override
    public String setId() {
        return state.state().setId();
    }

    @Override
    public List<String> passwords() {
        return List.of(directory.password());
    }

    @Override
    public SetIntent intent() {
        return IntentReader.intent(resource(), revision(restart)).local();
    }

    @Override
    public SetRecord record() {
        State now = state.state();
        return StatusRecordCodec.read(String.valueOf(now.version()), now.status());
    }

    @Override
    public Optional<SetRecord> save(String expectedVersion, SetRecord record, FailoverStep step) {
        RedisReplicaSetStatus next = StatusRecordCodec.write(state.state().status(), record, clock.instant())
                .phase(step.phase())
                .phaseReason(step.phaseReason())
                .build();
        boolean isSaved = state.replace(Long.parseLong(expectedVersion), withHealth(next));
        return isSaved ? Optional.of(record()) : Optional.empty();
    }

    @Override
    public void advanceChanges(ClusterView view) {
        advancedGeneration = set.getMetadata().getGeneration();
        SetCondition configured = profiles.reconcile(view, advancedGeneration);
        SourceSync.Result sourced = source.reconcile(set, view, state.state().status(), wakeup);
        describeChanges = status -> sourced.describe()
                .apply(status.toBuilder().condition(configured).build());
    }

    @Override
    public void actionsFailed(List<Obstacle> failures) {
        failedActions = failures;
    }

    @Override
    public void report(ClusterView view, FailoverStep step) {
        long generation = advancedGeneration;
        if (!view.intent().equals(intent())) {
            // The spec has changed since the view was built, so another reconcile follows. A status from this view
            // would show the new spec as applied, and a roll-out would move on to the next shard.
            return;
        }
        State now = state.state();
        RedisReplicaSetStatus status =
                StatusReport.of(now.status(), view, step, generation, Labels.selectorText(setName()));
        replaceStatus(now, describeChanges.apply(status));
        SizeEvents.between(now.status(), state.state().status()).forEach(this::emit);
    }

    private RedisReplicaSetStatus withHealth(RedisReplicaSetStatus status) {
        List<Obstacle> obstacles = new ArrayList<>(failedActions);
        obstacles.addAll(profiles.obstacles());
        return HealthReport.describe(status, obstacles, clock.instant());
    }

    private void replaceStatus(State now, RedisReplicaSetStatus status) {
        RedisReplicaSetStatus next = withHealth(status);
        if (!next.equals(now.status())) {
            boolean _ = state.replace(now.version(), next);
            owner.onChange().run();
        }
    }

    private String setName() {
        return set.getMetadata().getName();
    }

    @Override
    public List<RuntimeNode> nodes() {
        List<RuntimeNode> present = new ArrayList<>();
        for (NodeProcess node : processes()) {
            if (node.isGone()) {
                nodes.remove(node.command().name(), node);
                labels.remove(node.command().name());
                routeClients();
            } else {
                present.add(describe(node));
            }
        }
        return present;
    }

    @Override
    public boolean hasRestartedFor(String request) {
        String revision = revision(request);
        return processes().stream()
                        .filter(node ->
                                node.isReady() && node.command().revision().equals(revision))
                        .count()
                >= set.getSpec().replicas();
    }

    private String revision(String restartRequest) {
        return PodRevision.of(set.getSpec(), options.nodeProgram() + restartRequest);
    }

    private RuntimeNode describe(NodeProcess node) {
        String name = node.command().name();
        return new RuntimeNode(
                name,
                Optional.of(new Address(HOST, node.command().port())),
                node.isDeleting(),
                node.isReady(),
                node.incarnation(),
                node.command().revision(),
                role(node),
                node.lastFailure());
    }

    @Override
    public void label(String node, NodeRole role) {
        NodeProcess labelled = nodes.get(node);
        if (labelled != null) {
            boolean proxiesClients = role != NodeRole.MASTER
                    && labelOf(labelled)
                            .filter(last -> last.role() == NodeRole.MASTER ? isInSwitchover() : last.proxiesClients())
                            .isPresent();
            labels.put(node, new Label(role, labelled.incarnation(), proxiesClients));
            routeClients();
        }
    }

    private boolean isInSwitchover() {
        FailoverStatus attempt = state.state().status().failover();
        return attempt != null && attempt.kind() == FailoverKind.SWITCHOVER;
    }

    /// Keeps the proxies' targets as they are, like EndpointSlices without an API server, or updates them again.
    void freezeRoutes(boolean frozen) {
        routesAreFrozen = frozen;
        routeClients();
    }

    /// Updates both proxies from the role labels. As in a Service, a replica must also be ready.
    void routeClients() {
        if (routesAreFrozen) {
            return;
        }

        // Serialize updates, so that stale labels cannot overwrite newer routing.
        routingLock.lock();
        try {
            // Copy the labels once for both port lists, or a node relabelled in between could be missing from both.
            Map<NodeProcess, Label> labelled = new HashMap<>();
            nodes.values().forEach(node -> labelOf(node).ifPresent(label -> labelled.put(node, label)));
            proxies.master()
                    .routeTo(
                            ports(labelled, (_, label) -> label.role() == NodeRole.MASTER, options::nodeMasterPort),
                            ports(labelled, (_, label) -> label.proxiesClients(), options::nodeMasterPort));
            proxies.replicas()
                    .routeTo(
                            ports(
                                    labelled,
                                    (node, label) -> label.role() == NodeRole.REPLICA && node.isReady(),
                                    options::nodePort),
                            // These nodes get no new connections but keep their open ones, because a busy replica still
                            // has to reply to the client whose command it is running.
                            ports(labelled, (_, label) -> label.role() == NodeRole.JOINING, options::nodePort));
        } finally {
            routingLock.unlock();
        }
    }

    private static List<Integer> ports(
            Map<NodeProcess, Label> labelled, BiPredicate<NodeProcess, Label> wanted, IntUnaryOperator portOfOrdinal) {
        return labelled.entrySet().stream()
                .filter(each -> wanted.test(each.getKey(), each.getValue()))
                .map(each -> portOfOrdinal.applyAsInt(
                        SetIntent.ordinalOf(each.getKey().command().name())))
                .sorted()
                .toList();
    }

    @Override
    public synchronized void create(String node, String revision) {
        if (!mayCreate || nodes.containsKey(node)) {
            return;
        }
        NodeProcess process = new NodeProcess(command(node, revision), this::emitFailure, this::onProcessChange);
        nodes.put(node, process);
        process.start();
        wakeup.run();
    }

    /// Makes later `create` calls no-ops, for shutdown.
    synchronized void createNoMore() {
        mayCreate = false;
    }

    private void onProcessChange() {
        routeClients();
        wakeup.run();
    }

    private void emitFailure(String sentence) {
        emit(Action.emit(Reason.NODE_FAILED, sentence));
    }

    private NodeProcess.Command command(String node, String revision) {
        int ordinal = SetIntent.ordinalOf(node);
        List<String> words = new ArrayList<>(List.of(options.nodeProgram().toString()));
        words.addAll(NodeArguments.arguments(
                resource(),
                ordinal,
                new NodeArguments.Layout(
                        options.nodePort(ordinal),
                        options.nodeMasterPort(ordinal),
                        options.sentinelPort(ordinal),
                        options.adminPort(ordinal),
                        directory.disk(node).toString(),
                        directory.passwordFile().toString(),
                        profile.written().toString(),
                        directory.newProfileCopy(node).toString(),
                        true)));
        words.addAll(List.of("--bind", HOST, "--admin-bind", HOST, "--exit-when-stdin-closes", "yes"));
        words.addAll(List.of("--maxmemory", Long.toString(memoryOfNode())));
        return new NodeProcess.Command(
                node,
                words,
                directory.disk(node),
                directory.log(node),
                options.nodePort(ordinal),
                options.adminPort(ordinal),
                revision);
    }

    /// Returns each node's `maxmemory`. By default every node would size itself for the whole machine.
    private long memoryOfNode() {
        long machine =
                ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
        return machine
                / MEMORY_PART
                / owner.setCount().getAsInt()
                / Math.max(1, set.getSpec().replicas());
    }

    @Override
    public void delete(String node, String why) {
        NodeProcess process = nodes.get(node);
        if (process != null) {
            process.delete(Duration.ofSeconds(set.getSpec().terminationGracePeriodSeconds()));
            wakeup.run();
        }
    }

    @Override
    public void emit(Action.Emit event) {
        journal.add(event, clock.instant());
        owner.events().accept(event);
    }

    @Override
    public void viewChanged() {
        owner.onChange().run();
    }

    @Override
    public void recordTimeline(FailoverTimeline timeline) {
        journal.add(timeline);
    }
}
