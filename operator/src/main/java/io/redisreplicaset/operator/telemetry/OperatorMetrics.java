package io.redisreplicaset.operator.telemetry;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.DataNodeStatus;
import io.redisreplicaset.operator.api.FailoverKind;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.SetCondition;
import io.redisreplicaset.operator.api.VerificationStatus;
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
import java.util.function.Predicate;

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
    public record SetFigures(Phase phase, int wantedNodes, RedisReplicaSetStatus status) {
        private long nodes(Predicate<DataNodeStatus> matches) {
            return status.nodes().stream().filter(matches).count();
        }

        private boolean votersAreConcentrated() {
            return status.conditions().stream()
                    .map(SetCondition::reason)
                    .anyMatch(Reason.VOTERS_CONCENTRATED.word()::equals);
        }
    }

    /// The result and duration of one election, such as a failover, for metrics.
    ///
    /// @param kind `bootstrap`, `failover`, `switchover`, or `voters` for a change of the voting nodes
    /// @param outcome `completed` or `aborted`
    /// @param detect the time from the old master's last response until it was declared dead; negative if unknown
    /// @param total the time from that response until the new master took over; negative if unknown
    public record FailoverFigures(String kind, String outcome, Duration detect, Duration total) {}

    private record BackupFigures(long lastGoodSeconds, double overdueSeconds) {}

    private record ArchiveFigures(boolean isCurrent, long endSeconds) {}

    private final MeterRegistry registry;
    private final SetGauges<ArchiveFigures> archives;
    private final SetGauges<BackupFigures> backups;
    private final ShardedSetGauges shardedSets;
    private final RestoreTestGauges restoreTests;
    private final SetGauges<SetFigures> sets;
    private final SetGauges<CertificateTimes> certificates;
    private final Map<Boolean, Timer> probes = new ConcurrentHashMap<>();
    private final AtomicInteger leads = new AtomicInteger();

    public OperatorMetrics(MeterRegistry registry) {
        this.registry = registry;
        this.sets = new SetGauges<>(registry, "rrs.operator.set.");
        this.certificates = new SetGauges<>(registry, "rrs.operator.set.certificate.");
        this.backups = new SetGauges<>(registry, "rrs.operator.set.backup.");
        this.archives = new SetGauges<>(registry, "rrs.operator.set.archive.");
        this.shardedSets = new ShardedSetGauges(registry);
        this.restoreTests = new RestoreTestGauges(registry);
        for (Phase phase : Phase.values()) {
            // Exported to Prometheus as rrs_operator_sets{phase}.
            Gauge.builder("rrs.operator.sets", sets, known -> known.count(set -> set.phase() == phase))
                    .description("Managed sets, by phase.")
                    .tag("phase", phase.word())
                    .register(registry);
        }
        // Exported to Prometheus as rrs_operator_leader.
        Gauge.builder("rrs.operator.leader", leads, AtomicInteger::get)
                .description("1 while this process leads, 0 while it waits for the lease.")
                .register(registry);
        defineSetGauges();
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

    public void leads(boolean isLeader) {
        leads.set(isLeader ? 1 : 0);
    }

    /// Updates a replica set's gauges, registering them on first use.
    public void update(SetReference set, SetFigures figures) {
        sets.update(set, figures);
    }

    public record CertificateTimes(Instant renewalOverdueAt, Instant notAfter) {}

    /// Updates the gauges of a replica set's certificate, or removes them if it has none.
    public void certificateExpiry(SetReference set, Optional<CertificateTimes> times) {
        times.ifPresentOrElse(known -> certificates.update(set, known), () -> certificates.forget(set));
    }

    public RestoreTestGauges restoreTests() {
        return restoreTests;
    }

    public ShardedSetGauges shardedSets() {
        return shardedSets;
    }

    /// Updates the gauges of a set with `spec.backup`: when it was last backed up, and when the next backup is overdue.
    /// Both are timestamps rather than ages, so they stay correct between reconciles.
    public void updateBackups(SetReference set, Optional<Instant> lastGood, Optional<Instant> overdueAt) {
        double overdue = overdueAt.map(at -> (double) at.getEpochSecond()).orElse(Double.POSITIVE_INFINITY);
        backups.update(set, new BackupFigures(lastGood.orElse(Instant.EPOCH).getEpochSecond(), overdue));
    }

    public void forgetBackups(SetReference set) {
        backups.forget(set);
    }

    /// Updates the gauges of a set with `spec.backup.archive`.
    public void updateArchive(SetReference set, boolean isCurrent, Optional<Instant> end) {
        archives.update(
                set, new ArchiveFigures(isCurrent, end.orElse(Instant.EPOCH).getEpochSecond()));
    }

    public void forgetArchive(SetReference set) {
        archives.forget(set);
    }

    /// Removes the gauges of a replica set that this process no longer manages.
    public void forget(SetReference set) {
        backups.forget(set);
        archives.forget(set);
        restoreTests.forget(set);
        certificates.forget(set);
        sets.forget(set);
    }

    private void defineSetGauges() {
        // Exported to Prometheus as rrs_operator_set_epoch{namespace,set}.
        sets.define("epoch", "Highest epoch that was reserved.", set -> set.status.epoch());
        // Exported to Prometheus as rrs_operator_set_nodes_wanted{namespace,set}.
        sets.define("nodes.wanted", "Desired number of data nodes.", SetFigures::wantedNodes);
        // Exported to Prometheus as rrs_operator_set_nodes_ready{namespace,set}.
        sets.define("nodes.ready", "Nodes that are ready.", set -> set.status.readyReplicas());
        // Exported to Prometheus as rrs_operator_set_nodes_busy{namespace,set}.
        sets.define(
                "nodes.busy",
                "Data nodes in one command for the detection timeout or longer.",
                set -> set.nodes(DataNodeStatus::busy));
        // Exported to Prometheus as rrs_operator_set_nodes_stalled{namespace,set}.
        sets.define(
                "nodes.stalled",
                "Replicas that answer but do not apply the stream.",
                set -> set.nodes(DataNodeStatus::stalled));
        // Exported to Prometheus as rrs_operator_set_data_mismatch{namespace,set}.
        sets.defineFlag(
                "data.mismatch",
                "1 while a verification has found data nodes whose data differs.",
                set -> set.status.holds(ConditionType.DATA_MISMATCH));
        // Exported to Prometheus as rrs_operator_set_verified_timestamp_seconds{namespace,set}.
        sets.define(
                "verified.timestamp.seconds",
                "When a verification last found all data nodes equal; 0 for never.",
                set -> Optional.ofNullable(set.status.verification())
                        .map(VerificationStatus::lastEqualAt)
                        .orElse(Instant.EPOCH)
                        .getEpochSecond());
        // Exported to Prometheus as rrs_operator_set_master_available{namespace,set}.
        sets.defineFlag(
                "master.available",
                "1 while a master accepts writes.",
                set -> set.status.holds(ConditionType.MASTER_AVAILABLE));
        // Exported to Prometheus as rrs_operator_set_quorum_met{namespace,set}.
        sets.defineFlag(
                "quorum.met",
                "1 while enough voters answer to elect a master.",
                set -> set.status.holds(ConditionType.QUORUM_MET));
        // Exported to Prometheus as rrs_operator_set_voters_concentrated{namespace,set}.
        sets.defineFlag(
                "voters.concentrated",
                "1 while one Kubernetes node or zone holds enough voters to block the set.",
                SetFigures::votersAreConcentrated);
        // Exported to Prometheus as rrs_operator_set_master_changes{namespace,set}.
        sets.define(
                "master.changes",
                "Failovers and switchovers since the set was created.",
                set -> set.status.failovers());
        // Exported to Prometheus as rrs_operator_set_blocked{namespace,set}.
        sets.defineFlag("blocked", "1 while no master can be elected.", isIn(Phase.BLOCKED));
        // Exported to Prometheus as rrs_operator_set_hibernated{namespace,set}.
        sets.defineFlag(
                "hibernated",
                "1 while the set is hibernating or hibernated.",
                isIn(Phase.HIBERNATING, Phase.HIBERNATED));
        // Exported to Prometheus as rrs_operator_set_unattended{namespace,set}.
        sets.defineFlag(
                "unattended", "1 while the set is paused or its spec is invalid.", isIn(Phase.PAUSED, Phase.INVALID));
        certificates.define(
                "expiry.timestamp.seconds",
                "Expiry time of the data nodes' certificate.",
                times -> times.notAfter().getEpochSecond());
        certificates.define(
                "overdue.timestamp.seconds",
                "Time at which the certificate's renewal is overdue: 1/6 of its lifetime remains.",
                times -> times.renewalOverdueAt().getEpochSecond());
        // Exported to Prometheus as rrs_operator_set_backup_last_success_timestamp_seconds{namespace,set}.
        backups.define(
                "last.success.timestamp.seconds",
                "Start time of the last successful backup; 0 for none.",
                BackupFigures::lastGoodSeconds);
        // Exported to Prometheus as rrs_operator_set_backup_overdue_timestamp_seconds{namespace,set}.
        backups.define(
                "overdue.timestamp.seconds",
                "Time at which the next backup is overdue; +Inf without a schedule.",
                BackupFigures::overdueSeconds);
        // Exported to Prometheus as rrs_operator_set_archive_current{namespace,set}.
        archives.define(
                "current",
                "1 while the condition Archiving is true; absent in hibernation.",
                archive -> archive.isCurrent ? 1 : 0);
        // Exported to Prometheus as rrs_operator_set_archive_end_timestamp_seconds{namespace,set}.
        archives.define(
                "end.timestamp.seconds",
                "The latest time whose data can be restored; 0 for none.",
                ArchiveFigures::endSeconds);
    }

    private static Predicate<SetFigures> isIn(Phase... phases) {
        List<Phase> wanted = List.of(phases);
        return known -> wanted.contains(known.phase());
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
