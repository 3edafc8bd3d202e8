package io.redisreplicaset.operator.clusterimport;

import io.redisreplicaset.operator.api.ClusterSourceStatus.Master;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.clusterimport.SourceSurvey.Kind;
import io.redisreplicaset.operator.source.DesiredSource;
import io.redisreplicaset.operator.source.SourceAccess;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.SourceReport;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Turns `replace-data` on a sharded set into an order for each shard that needs it. The annotation stays until no
/// shard does, so a lost order is repeated and the status shows the effect.
///
/// @param plan the next step without the annotation
record ShardApprovals(ImportView view, SourceMasters source, ImportPlan plan) {
    static final String REPLACE = "REPLACE";

    ImportPlan approve(String name) {
        if (plan.status().cutover().startsWith(DesiredSource.FORCE)) {
            return refuse("a forced cut-over keeps the data that the shards have");
        }
        Optional<String> current = view.dataName();
        if (current.isEmpty()) {
            return plan;
        }
        if (!view.sentApprovals().isEmpty()) {
            return repeat();
        }
        return current.get().equals(name)
                ? begin()
                : refuse("expected " + current.get() + " (status.source.dataName), got '" + name + "'");
    }

    /// A source that is not ready causes a refusal, because its repair may make further shards diverge.
    private ImportPlan begin() {
        List<Integer> needy = shards(this::mayNeedApproval);
        if (needy.isEmpty()) {
            return done();
        }
        Optional<Integer> unready =
                needy.stream().filter(index -> !isReady(index)).findFirst();
        if (unready.isEmpty()) {
            return order(needy.stream());
        }
        if (needy.stream().allMatch(this::isLinked) && maySurveyBeOutdated()) {
            return plan.surveying(Kind.REREAD);
        }
        return refuse(view.shardNames().apply(unready.get())
                + " is not linked to a reachable master of spec.source. Repair the source or wait for the link, and"
                + " approve again");
    }

    /// A shard can find that its master has restarted before the next regular survey does.
    private boolean maySurveyBeOutdated() {
        return plan.survey().equals(Optional.of(Kind.READ))
                && view.survey().stream().allMatch(survey -> survey.kind() == Kind.READ)
                && view.desired().source().stream().anyMatch(named -> named.access() instanceof SourceAccess.Known);
    }

    /// Never refuses, because an order may have taken effect that the shard's report does not show yet. Waiting is
    /// safe, since no further shard gets one.
    private ImportPlan repeat() {
        List<Integer> pending = shards(this::showsNoEffect);
        return pending.isEmpty() ? done() : order(pending.stream().filter(this::isReady));
    }

    private boolean showsNoEffect(int index) {
        SourceReport report = shard(index).report();
        return mayNeedApproval(index)
                && report.stage() != SourceReport.Stage.AWAITING
                && report.dataName().equals(view.sentApprovals().get(index));
    }

    private boolean mayNeedApproval(int index) {
        ImportShard shard = shard(index);
        return shard.isCutOver() ? view.stored().cutover().isEmpty() : shard.isStuck();
    }

    private boolean isReady(int index) {
        String id = source.masters().get(index).id();
        return isLinked(index)
                && view.survey().stream()
                        .flatMap(survey -> survey.nodes().stream())
                        .anyMatch(node -> node.id().equals(id));
    }

    /// With earlier settings, a shard would use the approval to copy the previous source.
    private boolean isLinked(int index) {
        Master master = source.masters().get(index);
        String token = shard(index).report().token();
        return master.equals(view.stored().masters().get(index))
                && (token.isEmpty() || token.equals(view.tokens().apply(master)));
    }

    private List<Integer> shards(Predicate<Integer> test) {
        return view.followers().keySet().stream().filter(test).toList();
    }

    private ImportShard shard(int index) {
        return Objects.requireNonNull(view.shards().get(index));
    }

    private ImportPlan order(Stream<Integer> indexes) {
        return plan.ordering(indexes.collect(Collectors.toMap(
                index -> index, index -> List.of(REPLACE, shard(index).report().dataName()))));
    }

    private ImportPlan done() {
        return plan.withdrawing(DesiredSource.REPLACE_DATA, Optional.empty());
    }

    private ImportPlan refuse(String why) {
        return plan.withdrawing(
                DesiredSource.REPLACE_DATA, Optional.of(Action.emit(Reason.SOURCE_REFUSED, "replace-data: " + why)));
    }
}
