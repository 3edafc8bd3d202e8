package io.redisreplicaset.operator.clusterimport;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.ClusterSourceStatus;
import io.redisreplicaset.operator.api.ClusterSourceStatus.Master;
import io.redisreplicaset.operator.api.OriginStatus;
import io.redisreplicaset.operator.api.SourceSpec;
import io.redisreplicaset.operator.api.SourceState;
import io.redisreplicaset.operator.api.SpecYaml;
import io.redisreplicaset.operator.clusterimport.SourceSurvey.Kind;
import io.redisreplicaset.operator.sharding.SlotRanges;
import io.redisreplicaset.operator.source.DesiredSource;
import io.redisreplicaset.operator.source.SourceAccess;
import io.redisreplicaset.operator.topology.model.SourceOutlook;
import io.redisreplicaset.operator.topology.model.SourceRecord;
import io.redisreplicaset.operator.topology.model.SourceReport;
import io.redisreplicaset.operator.topology.model.SourceReport.Cutover;
import io.redisreplicaset.operator.topology.model.SourceReport.Link;
import io.redisreplicaset.operator.topology.model.SourceReport.Stage;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;

/// A source and a sharded set for the tests of [ImportPlanner].
///
/// Each test starts with two shards that follow the masters `a` and `b`. The node `c` is a replica.
abstract class ImportPlannerFixture {
    static final String LOW = "0-99,200-8000";
    static final String HIGH = "100-199,8001-16383";
    static final SourceNode A = node("a", LOW, 1);
    static final SourceNode B = node("b", HIGH, 2);
    static final SlotRanges NO_SLOTS = SlotRanges.parse("-");

    final Map<String, String> annotations = new HashMap<>();
    final Map<Integer, ImportShard> shards = new HashMap<>(Map.of(0, following("a"), 1, following("b")));
    Instant now = Instant.EPOCH;
    private ApprovalProgress approval = ApprovalProgress.begin(now);

    @Nullable
    SourceSpec spec = SpecYaml.shardedSet("orders", "{shards: 2, source: {host: c}}")
            .getSpec()
            .source();

    List<SourceNode> nodes = List.of(B, node("c", "-", 1), A);
    List<String> failures = List.of();
    int unsavedNodes;
    boolean isNamedNodeUp = true;
    Optional<OriginStatus> origin = Optional.empty();
    ClusterSourceStatus stored = ClusterSourceStatus.EMPTY;
    ImportView.Slots slots = ImportView.Slots.UNASSIGNED;

    static SourceNode node(String name, String slots, long epoch) {
        return new SourceNode(name, SourceRoute.to(name, 6379), "", true, epoch, SlotRanges.parse(slots), false);
    }

    static ImportShard following(String master) {
        return shard(master, Link.UP, 0, Cutover.NONE);
    }

    static ImportShard following(String master, String dataName) {
        return shard(master, Link.UP, 0, Cutover.NONE, dataName);
    }

    static ImportShard shard(String master, Link link, long lag, Cutover cutover) {
        return shard(master, link, lag, cutover, "of-" + master);
    }

    static ImportShard shard(String master, Link link, long lag, Cutover cutover, String dataName) {
        String kind = cutover == Cutover.NONE ? "" : "safe";
        var report = new SourceReport(
                Stage.FOLLOWING,
                true,
                master,
                link,
                "",
                lag,
                cutover,
                kind,
                "",
                dataName,
                false,
                SourceRecord.NONE,
                SourceOutlook.NONE);
        return new ImportShard(report, false, NO_SLOTS, false);
    }

    /// Plans after a survey of that kind, and stores the status.
    ImportPlan after(Kind kind) {
        return step(Optional.of(new SourceSurvey(kind, nodes, failures, unsavedNodes, isNamedNodeUp)));
    }

    ImportPlan step(Optional<SourceSurvey> survey) {
        ImportPlan plan = ImportPlanner.plan(new ImportView(
                DesiredSource.of(spec, annotations, _ -> new SourceAccess.Known("", "")),
                stored,
                origin,
                survey,
                shards,
                Stream.of(0, 1).filter(index -> !shards.containsKey(index)).toList(),
                slots,
                approval,
                Master::host,
                index -> "orders-s" + index,
                now));
        origin = plan.origin().or(() -> origin);
        stored = plan.status();
        approval = approval.after(plan, now);
        return plan;
    }

    void request(String how) {
        annotations.put(DesiredSource.CUTOVER, how);
    }

    void beginSafely() {
        request("safe");
        assertThat(after(Kind.READ).survey()).contains(Kind.CHECK);
        assertThat(after(Kind.CHECK).survey()).contains(Kind.CLOSE);
    }

    static String refusal(ImportPlan plan) {
        return plan.withdrawal().orElseThrow().event().orElseThrow().message();
    }

    @BeforeEach
    void discover() {
        assertThat(after(Kind.READ).state()).isEqualTo(SourceState.CONNECTING);
        assertThat(after(Kind.READ).state()).isEqualTo(SourceState.FOLLOWING);
    }
}
