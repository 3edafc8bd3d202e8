package io.redisreplicaset.operator.telemetry;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.redisreplicaset.operator.api.FailoverKind;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.topology.model.FailoverTimeline;
import io.redisreplicaset.operator.topology.model.FailoverTimeline.Stage;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.ToDoubleFunction;

/// All operator metrics. A comment beside each gives its Prometheus name.
///
/// Only a few gauges are labelled by replica set, and they are removed with the set, so cardinality does not grow over
/// time. Thread-safe.
public final class OperatorMetrics {
    private static final Duration[] FAILOVER_BUCKETS =
            millis(50, 100, 200, 300, 500, 750, 1_000, 1_500, 2_000, 3_000, 5_000, 10_000, 30_000);
    private static final Duration[] STAGE_BUCKETS =
            millis(2, 5, 10, 20, 50, 100, 200, 500, 1_000, 2_000, 3_000, 5_000, 10_000, 30_000);
    private static final Duration[] RECONCILE_BUCKETS =
            millis(1, 2, 5, 10, 20, 50, 100, 200, 500, 1_000, 2_000, 5_000, 15_000);
    private static final Duration[] PROBE_BUCKETS = millis(1, 2, 5, 10, 20, 50, 100, 200, 300, 500);

    /// The gauge values from a replica set's last status report.
    ///
    /// @param masterChanges failovers and switchovers since the set was created
    public record SetFigures(
            Phase phase,
            long epoch,
            int wantedNodes,
            int readyNodes,
            boolean hasMaster,
            boolean quorumIsMet,
            boolean votersAreConcentrated,
            int masterChanges,
            int busyNodes,
            int stalledNodes) {}

    /// The result and duration of one election, such as a failover, for metrics.
    ///
    /// @param kind `bootstrap`, `failover`, `switchover`, or `voters` for a change of the voting nodes
    /// @param outcome `completed` or `aborted`
    /// @param detect the time from the old master's last response until it was declared dead; negative if unknown
    /// @param total the time from that response until the new master took over; negative if unknown
    public record FailoverFigures(String kind, String outcome, Duration detect, Duration total) {}

    private final MeterRegistry registry;
    private final BackupGauges backups;
    private final ShardedSetGauges shardedSets;
    private final Map<SetReference, SetFigures> sets = new ConcurrentHashMap<>();
    private final Map<SetReference, List<Gauge>> gauges = new ConcurrentHashMap<>();
    private final Map<SetReference, Instant> certificateExpiry = new ConcurrentHashMap<>();
    private final Map<SetReference, Gauge> certificateGauges = new ConcurrentHashMap<>();
    private final Map<Boolean, Timer> probes = new ConcurrentHashMap<>();
    private final AtomicInteger leads = new AtomicInteger();

    public OperatorMetrics(MeterRegistry registry) {
        this.registry = registry;
        this.backups = new BackupGauges(registry);
        this.shardedSets = new ShardedSetGauges(registry);
        for (Phase phase : Phase.values()) {
            // Exported to Prometheus as rrs_operator_sets{phase}.
            Gauge.builder("rrs.operator.sets", sets, known -> count(known, phase))
                    .description("Managed sets, by phase.")
                    .tag("phase", phase.word())
                    .register(registry);
        }
        // Exported to Prometheus as rrs_operator_leader.
        Gauge.builder("rrs.operator.leader", leads, AtomicInteger::get)
                .description("1 while this process leads, 0 while it waits for the lease.")
                .register(registry);
        beginAtZero();
    }

    /// Registers the series at 0. Prometheus sees no increase in a series that starts at 1, so alerts would miss the
    /// first occurrence.
    private void beginAtZero() {
        Arrays.stream(Reason.values()).forEach(this::events);
        for (FailoverKind kind : List.of(FailoverKind.FAILOVER, FailoverKind.SWITCHOVER)) {
            List.of("completed", "aborted").forEach(outcome -> attempts(kind.words(), outcome));
            Arrays.stream(Stage.values()).forEach(stage -> stage(kind, stage));
        }
    }

    private static double count(Map<SetReference, SetFigures> known, Phase phase) {
        return known.values().stream().filter(set -> set.phase() == phase).count();
    }

    public void leads(boolean isLeader) {
        leads.set(isLeader ? 1 : 0);
    }

    /// Updates a replica set's gauges, registering them on first use.
    public void update(SetReference set, SetFigures figures) {
        sets.put(set, figures);
        gauges.computeIfAbsent(set, this::gaugesOf);
    }

    /// Updates the gauge rrs_operator_set_certificate_expiry_timestamp_seconds{namespace,set}, or removes it if the
    /// replica set has no certificate.
    public void certificateExpiry(SetReference set, Optional<Instant> end) {
        if (end.isEmpty()) {
            Optional.ofNullable(certificateGauges.remove(set)).ifPresent(registry::remove);
            certificateExpiry.remove(set);
            return;
        }
        certificateExpiry.put(set, end.get());
        certificateGauges.computeIfAbsent(
                set,
                _ -> gauge(
                        set,
                        "certificate.expiry.timestamp.seconds",
                        "Expiry time of the data nodes' certificate.",
                        _ -> certificateExpiry.getOrDefault(set, end.get()).getEpochSecond()));
    }

    public ShardedSetGauges shardedSets() {
        return shardedSets;
    }

    public BackupGauges backups() {
        return backups;
    }

    /// Removes the gauges of a replica set that this process no longer manages.
    public void forget(SetReference set) {
        backups.forget(set);
        certificateExpiry(set, Optional.empty());
        sets.remove(set);
        List<Gauge> gone = gauges.remove(set);
        if (gone != null) {
            gone.forEach(registry::remove);
        }
    }

    private List<Gauge> gaugesOf(SetReference set) {
        return List.of(
                // Exported to Prometheus as rrs_operator_set_epoch{namespace,set}.
                gauge(set, "epoch", "Highest epoch that was reserved.", SetFigures::epoch),
                // Exported to Prometheus as rrs_operator_set_nodes_wanted{namespace,set}.
                gauge(set, "nodes.wanted", "Desired number of data nodes.", SetFigures::wantedNodes),
                // Exported to Prometheus as rrs_operator_set_nodes_ready{namespace,set}.
                gauge(set, "nodes.ready", "Nodes that are ready.", SetFigures::readyNodes),
                // Exported to Prometheus as rrs_operator_set_nodes_busy{namespace,set}.
                gauge(
                        set,
                        "nodes.busy",
                        "Data nodes in one command for the detection timeout or longer.",
                        SetFigures::busyNodes),
                // Exported to Prometheus as rrs_operator_set_nodes_stalled{namespace,set}.
                gauge(
                        set,
                        "nodes.stalled",
                        "Replicas that answer but do not apply the stream.",
                        SetFigures::stalledNodes),
                // Exported to Prometheus as rrs_operator_set_master_available{namespace,set}.
                gauge(set, "master.available", "1 while a master accepts writes.", known -> known.hasMaster() ? 1 : 0),
                // Exported to Prometheus as rrs_operator_set_quorum_met{namespace,set}.
                gauge(
                        set,
                        "quorum.met",
                        "1 while enough voters answer to elect a master.",
                        known -> known.quorumIsMet() ? 1 : 0),
                // Exported to Prometheus as rrs_operator_set_voters_concentrated{namespace,set}.
                gauge(
                        set,
                        "voters.concentrated",
                        "1 while one Kubernetes node or zone holds enough voters to block the set.",
                        known -> known.votersAreConcentrated() ? 1 : 0),
                // Exported to Prometheus as rrs_operator_set_master_changes{namespace,set}.
                gauge(
                        set,
                        "master.changes",
                        "Failovers and switchovers since the set was created.",
                        SetFigures::masterChanges),
                // Exported to Prometheus as rrs_operator_set_blocked{namespace,set}.
                gauge(set, "blocked", "1 while no master can be elected.", isIn(Phase.BLOCKED)),
                // Exported to Prometheus as rrs_operator_set_hibernated{namespace,set}.
                gauge(
                        set,
                        "hibernated",
                        "1 while the set is hibernating or hibernated.",
                        isIn(Phase.HIBERNATING, Phase.HIBERNATED)),
                // Exported to Prometheus as rrs_operator_set_unattended{namespace,set}.
                gauge(
                        set,
                        "unattended",
                        "1 while the set is paused or its spec is invalid.",
                        isIn(Phase.PAUSED, Phase.INVALID)));
    }

    private static ToDoubleFunction<SetFigures> isIn(Phase... phases) {
        List<Phase> wanted = List.of(phases);
        return known -> wanted.contains(known.phase()) ? 1 : 0;
    }

    private Gauge gauge(SetReference set, String name, String description, ToDoubleFunction<SetFigures> figure) {
        return Gauge.builder("rrs.operator.set." + name, sets, known -> {
                    SetFigures figures = known.get(set);
                    return figures == null ? Double.NaN : figure.applyAsDouble(figures);
                })
                .description(description)
                .tag("namespace", set.namespace())
                .tag("set", set.name())
                .register(registry);
    }

    /// Counts a finished failover or other election in rrs_operator_failovers_total{kind,outcome}. If it succeeded,
    /// also records rrs_operator_failover_duration_seconds and rrs_operator_failover_detection_seconds, both by
    /// kind.
    public void attemptEnded(FailoverFigures figures) {
        attempts(figures.kind(), figures.outcome()).increment();
        if (figures.total().isPositive()) {
            timer(
                            "rrs.operator.failover.duration",
                            "Time from the old master's last response until the new master took over.",
                            Tags.of("kind", figures.kind()),
                            FAILOVER_BUCKETS)
                    .record(figures.total());
        }
        if (figures.total().isPositive() && !figures.detect().isNegative()) {
            timer(
                            "rrs.operator.failover.detection",
                            "Time from the old master's last response until it was declared dead.",
                            Tags.of("kind", figures.kind()),
                            FAILOVER_BUCKETS)
                    .record(figures.detect());
        }
    }

    private Counter attempts(String kind, String outcome) {
        return Counter.builder("rrs.operator.failovers")
                .description("Epoch changes, such as failovers, by kind and outcome.")
                .tags(Tags.of("kind", kind, "outcome", outcome))
                .register(registry);
    }

    /// Records the stage durations of a completed failover or switchover in
    /// rrs_operator_failover_stage_duration_seconds{kind,stage}.
    public void timed(FailoverTimeline timeline) {
        if (timeline.isCompleted()) {
            timeline.spans()
                    .forEach(span -> stage(timeline.kind(), span.stage()).record(Duration.ofMillis(span.millis())));
        }
    }

    private Timer stage(FailoverKind kind, Stage stage) {
        return timer(
                "rrs.operator.failover.stage.duration",
                "How long each stage of a change of master took.",
                Tags.of("kind", kind.words(), "stage", stage.word()),
                STAGE_BUCKETS);
    }

    /// Records the duration of one reconcile in rrs_operator_reconcile_duration_seconds{outcome}.
    ///
    /// @param outcome a low-cardinality label value
    public void reconciled(String outcome, Duration took) {
        timer(
                        "rrs.operator.reconcile.duration",
                        "Duration of one reconcile of a set.",
                        Tags.of("outcome", outcome),
                        RECONCILE_BUCKETS)
                .record(took);
    }

    /// Records the latency of a status request to a data node in rrs_operator_node_probe_duration_seconds{outcome}.
    public void probed(boolean answered, Duration took) {
        probes.computeIfAbsent(answered, this::probe).record(took);
    }

    private Timer probe(boolean answered) {
        return timer(
                "rrs.operator.node.probe.duration",
                "Latency of status requests to data nodes.",
                Tags.of("outcome", answered ? "answered" : "failed"),
                PROBE_BUCKETS);
    }

    /// Counts an API write in rrs_operator_writes_total{object}, which stays constant while all sets are idle.
    ///
    /// @param object the kind of object; a low-cardinality label value
    public void wrote(String object) {
        Counter.builder("rrs.operator.writes")
                .description("Writes to the API server, by the kind of object.")
                .tag("object", object)
                .register(registry)
                .increment();
    }

    /// Counts an emitted Event in rrs_operator_events_total{reason}.
    void eventEmitted(Reason reason) {
        events(reason).increment();
    }

    private Counter events(Reason reason) {
        return Counter.builder("rrs.operator.events")
                .description("Events emitted, by reason.")
                .tag("reason", reason.word())
                .register(registry);
    }

    /// Counts an Event that was not written to the API server in rrs_operator_events_dropped_total{why}.
    void eventDropped(String why) {
        Counter.builder("rrs.operator.events.dropped")
                .description("Events that were logged but not written to the API server.")
                .tag("why", why)
                .register(registry)
                .increment();
    }

    private Timer timer(String name, String description, Tags tags, Duration[] buckets) {
        return Timer.builder(name)
                .description(description)
                .tags(tags)
                .serviceLevelObjectives(buckets)
                .register(registry);
    }

    private static Duration[] millis(long... millis) {
        return Arrays.stream(millis).mapToObj(Duration::ofMillis).toArray(Duration[]::new);
    }
}
