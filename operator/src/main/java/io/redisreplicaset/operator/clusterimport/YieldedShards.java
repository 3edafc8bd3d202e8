package io.redisreplicaset.operator.clusterimport;

import io.redisreplicaset.operator.api.ClusterSourceStatus;
import io.redisreplicaset.operator.api.SourceState;
import io.redisreplicaset.operator.api.SourceStatus;
import io.redisreplicaset.operator.source.DataAdvice;
import io.redisreplicaset.operator.source.DesiredSource;
import io.redisreplicaset.operator.topology.model.SourceOutlook;
import io.redisreplicaset.operator.topology.model.SourceReport;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Reports a sharded set whose shards have yielded to another one in a safe cut-over, and reopens it on request.
final class YieldedShards {
    private YieldedShards() {}

    /// Returns empty unless the set has yielded, or its last shard has just been reopened.
    static Optional<ImportPlan> plan(ImportView view) {
        // During an import, a shard in that stage has only been closed after a data loss.
        boolean hasYielded = view.stored().masters().isEmpty()
                && view.shards().values().stream()
                        .map(ImportShard::report)
                        .anyMatch(report -> report.stage() == SourceReport.Stage.YIELDED && report.isSettled());
        if (!hasYielded && view.stored().state() != SourceState.YIELDED) {
            return Optional.empty();
        }
        Map<Integer, List<String>> reopening = new TreeMap<>();
        view.shards().forEach((index, shard) -> {
            if (shard.report().stage().isReadOnly()) {
                reopening.put(index, List.of("FORCE", shard.report().dataName()));
            }
        });
        return Optional.of(yielded(view, reopening));
    }

    private static ImportPlan yielded(ImportView view, Map<Integer, List<String>> reopening) {
        String successor = successor(view);
        String message =
                "The set has yielded its writes to " + successor + ", and the shards that have yielded are read-only";
        // Shards that were deleted and created again know nothing of the yield, and must not get their slots back.
        boolean mayAssign = !reopening.isEmpty();
        if (!view.silent().isEmpty()) {
            return report(view, view.stored().dataName(), successor, message, mayAssign);
        }
        String name = ImportView.dataName(new TreeMap<>(view.shards()).values());
        String force = DesiredSource.FORCE + name;
        ImportPlan plan = report(
                view, name, successor, message + ". " + new DataAdvice(SourceOutlook.NONE, name).toReopen(), mayAssign);
        Optional<String> how = view.desired().cutover();
        if (how.isEmpty()) {
            return plan;
        }
        if (!how.get().equals(force)) {
            return ImportPlanner.refuse(plan, "expected " + force + ", got '" + how.get() + "'");
        }
        return reopening.isEmpty() ? reopened() : plan.ordering(reopening);
    }

    private static String successor(ImportView view) {
        return view.shards().values().stream()
                .map(shard -> shard.report().record().successor())
                .filter(name -> !name.isEmpty())
                .findFirst()
                .or(() -> Optional.ofNullable(view.stored().successor()))
                .orElse(SourceStatus.UNKNOWN_SUCCESSOR);
    }

    /// Forgets any cut-over to this set, whose source may have been reopened or re-created since.
    private static ImportPlan reopened() {
        var status = new ClusterSourceStatus(SourceState.CUT_OVER, null, null, List.of(), "", 0);
        return new ImportPlan(
                        status,
                        Optional.empty(),
                        "All shards accept writes again",
                        Optional.empty(),
                        Map.of(),
                        Optional.empty(),
                        true)
                .withdrawing(DesiredSource.CUTOVER, Optional.empty());
    }

    private static ImportPlan report(
            ImportView view, @Nullable String dataName, String successor, String message, boolean mayAssign) {
        ClusterSourceStatus stored = view.stored();
        var status = new ClusterSourceStatus(
                SourceState.YIELDED, null, dataName, List.of(), stored.cutover(), stored.unsavedNodes(), successor);
        return new ImportPlan(
                status, Optional.empty(), message, Optional.empty(), Map.of(), Optional.empty(), mayAssign);
    }
}
