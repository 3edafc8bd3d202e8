package io.redisreplicaset.operator.clusterimport;

import io.redisreplicaset.operator.api.ClusterSourceStatus.Master;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.source.DesiredSource;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.SourceReport;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/// Turns `replace-data` on a sharded set into an order for each shard that needs it. The annotation stays until no
/// shard does, so a lost order is repeated and the status shows the effect.
///
/// @param plan the next step without the annotation
record ShardApprovals(ImportView view, SourceMasters source, ImportPlan plan) {
    static final String REPLACE = "REPLACE";

    /// How long a request waits for a survey that reaches a restarted master, or for a report that shows an order's
    /// effect. It is short, because a repair of the source may make further shards diverge.
    static final Duration MAX_WAIT = Duration.ofSeconds(10);

    ImportPlan approve(String name) {
        if (plan.status().cutover().startsWith(DesiredSource.FORCE)) {
            return refuse("a forced cut-over keeps the data that the shards have");
        }
        Optional<String> current = view.dataName();
        if (current.isEmpty()) {
            return plan;
        }
        if (!view.approval().sent().isEmpty()) {
            return repeat();
        }
        return current.get().equals(name)
                ? begin()
                : refuse("expected " + current.get() + " (status.source.dataName), got '" + name + "'");
    }

    private ImportPlan begin() {
        List<Integer> needy = shards(this::mayNeedApproval);
        if (needy.isEmpty()) {
            return done();
        }
        return first(needy, index -> !isLinked(index))
                .map(this::refuseFor)
                .or(() -> first(needy, index -> !isReady(index)).map(this::waitFor))
                .orElseGet(() -> order(needy));
    }

    private ImportPlan repeat() {
        List<Integer> pending = shards(this::showsNoEffect);
        if (pending.isEmpty()) {
            return done();
        }
        return first(pending, index -> !isReady(index)).map(this::waitFor).orElseGet(() -> order(pending));
    }

    /// A shard that reconnects is not stuck for the moment, but may diverge again.
    private boolean showsNoEffect(int index) {
        ImportShard shard = shard(index);
        return (mayNeedApproval(index) || shard.isConnecting())
                && shard.report().stage() != SourceReport.Stage.AWAITING
                && shard.report().dataName().equals(view.approval().sent().get(index));
    }

    private boolean mayNeedApproval(int index) {
        ImportShard shard = shard(index);
        return shard.isCutOver() ? view.stored().cutover().isEmpty() : shard.isStuck();
    }

    private boolean isReady(int index) {
        String id = source.masters().get(index).id();
        return mayNeedApproval(index)
                && isLinked(index)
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

    private static Optional<Integer> first(List<Integer> indexes, Predicate<Integer> test) {
        return indexes.stream().filter(test).findFirst();
    }

    /// Keeps the other shards' orders, which may cancel a cut-over.
    private ImportPlan order(List<Integer> indexes) {
        Map<Integer, List<String>> orders = new HashMap<>(plan.orders());
        indexes.forEach(index ->
                orders.put(index, List.of(REPLACE, shard(index).report().dataName())));
        return plan.ordering(orders);
    }

    private ImportPlan waitFor(int index) {
        return view.now().isBefore(view.approval().since().plus(MAX_WAIT)) ? plan : refuseFor(index);
    }

    private ImportPlan refuseFor(int index) {
        return refuse(view.shardNames().apply(index)
                + " is not linked to a reachable master of spec.source. Repair the source or wait for the link, and"
                + " approve again");
    }

    private ImportPlan done() {
        return plan.withdrawing(DesiredSource.REPLACE_DATA, Optional.empty());
    }

    private ImportPlan refuse(String why) {
        return plan.withdrawing(
                DesiredSource.REPLACE_DATA, Optional.of(Action.emit(Reason.SOURCE_REFUSED, "replace-data: " + why)));
    }
}
