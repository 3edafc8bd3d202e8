package io.redisreplicaset.operator.clusterimport;

import io.redisreplicaset.operator.api.ClusterSourceStatus;
import io.redisreplicaset.operator.api.SourceState;
import io.redisreplicaset.operator.source.DesiredSource;
import io.redisreplicaset.operator.topology.model.SourceReport;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Reports a sharded set whose shards have yielded to another one in a safe cut-over, and reopens it on request.
final class YieldedShards {
    private YieldedShards() {}

    /// Returns empty unless a shard has yielded, or the last one has just been reopened.
    static Optional<ImportPlan> plan(ImportView view) {
        Map<Integer, List<String>> reopening = new TreeMap<>();
        view.shards().forEach((index, shard) -> {
            if (shard.report().stage() == SourceReport.Stage.YIELDED) {
                reopening.put(index, List.of("FORCE", shard.report().dataName()));
            }
        });
        if (reopening.isEmpty() && view.stored().state() != SourceState.YIELDED) {
            return Optional.empty();
        }
        if (reopening.isEmpty() && view.silent().isEmpty()) {
            ImportPlan open = report(view, SourceState.CUT_OVER, null, "All shards accept writes again");
            return Optional.of(
                    view.desired().cutover().isEmpty()
                            ? open
                            : open.withdrawing(DesiredSource.CUTOVER, Optional.empty()));
        }
        return Optional.of(yielded(view, reopening));
    }

    private static ImportPlan yielded(ImportView view, Map<Integer, List<String>> reopening) {
        String message = "Another sharded set takes over the writes, and the shards that have yielded are read-only";
        if (!view.silent().isEmpty()) {
            return report(view, SourceState.YIELDED, view.stored().dataName(), message);
        }
        String name = ImportView.dataName(new TreeMap<>(view.shards()).values());
        String force = DesiredSource.FORCE + name;
        ImportPlan plan = report(
                view,
                SourceState.YIELDED,
                name,
                message + ". To accept writes with the current data, set the annotation " + DesiredSource.CUTOVER + "="
                        + force);
        return view.desired()
                .cutover()
                .map(how -> how.equals(force)
                        ? plan.ordering(reopening)
                        : ImportPlanner.refuse(plan, "expected " + force + ", got '" + how + "'"))
                .orElse(plan);
    }

    private static ImportPlan report(ImportView view, SourceState state, @Nullable String dataName, String message) {
        ClusterSourceStatus stored = view.stored();
        var status = new ClusterSourceStatus(state, null, dataName, List.of(), stored.cutover(), stored.unsavedNodes());
        return new ImportPlan(status, message, Optional.empty(), Map.of(), Optional.empty(), true);
    }
}
