package io.redisreplicaset.operator.clusterimport;

import io.redisreplicaset.operator.api.ClusterSourceStatus;
import io.redisreplicaset.operator.api.OriginKind;
import io.redisreplicaset.operator.api.OriginStatus;
import io.redisreplicaset.operator.api.SourceState;
import io.redisreplicaset.operator.source.CutoverMode;
import io.redisreplicaset.operator.source.DesiredSource;
import io.redisreplicaset.operator.source.SourceOrigin;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Reports a sharded set that has its slots, and so can import nothing more.
final class FinishedImport {
    private static final String ONLY_NEW = "only a new sharded set can import. Remove spec.source";

    private FinishedImport() {}

    static ImportPlan plan(ImportView view) {
        ClusterSourceStatus stored = view.stored();
        if (stored.cutover().isEmpty()) {
            return refusing(view, "The set already has its slots, and " + ONLY_NEW);
        }
        Optional<OriginStatus> origin = SourceOrigin.address(view.origin(), OriginKind.IMPORT)
                .map(from -> SourceOrigin.cutOver(from, "", CutoverMode.of(stored.cutover()), view.now())
                        .withLeftBehind(view.leftBehind()));
        Optional<String> from = SourceOrigin.address(origin.or(view::origin), OriginKind.CUT_OVER);
        String done = "The set was cut over" + from.map(" from "::concat).orElse("");
        // The cut-over is reported first, even if spec.source has changed meanwhile.
        Optional<String> another = view.desired()
                .source()
                .map(DesiredSource.Source::address)
                .filter(wanted -> origin.isEmpty() && !SourceOrigin.isSame(wanted, from.orElse(wanted)));
        if (another.isPresent()) {
            return refusing(view, done + ". It does not follow " + another.get() + ", because " + ONLY_NEW);
        }
        ImportPlan plan = report(
                stored,
                SourceState.CUT_OVER,
                origin,
                done + ": " + outcome(stored) + SourceOrigin.leftBehind(origin.or(view::origin))
                        + ". Remove spec.source");
        return view.desired().cutover().isEmpty() ? plan : plan.withdrawing(DesiredSource.CUTOVER, Optional.empty());
    }

    private static ImportPlan refusing(ImportView view, String message) {
        ImportPlan plan = report(view.stored(), SourceState.HOLDS_DATA, Optional.empty(), message);
        return view.desired().cutover().isEmpty() ? plan : ImportPlanner.refuse(plan, "the set follows no source");
    }

    private static ImportPlan report(
            ClusterSourceStatus stored, SourceState state, Optional<OriginStatus> origin, String message) {
        var status = new ClusterSourceStatus(state, null, null, List.of(), stored.cutover(), stored.unsavedNodes());
        return new ImportPlan(status, origin, message, Optional.empty(), Map.of(), Optional.empty(), true);
    }

    private static String outcome(ClusterSourceStatus stored) {
        if (stored.cutover().equals(DesiredSource.SAFE)) {
            return "no write was lost, and all nodes of the source refuse writes"
                    + (stored.unsavedNodes() == 0
                            ? ""
                            : ". CONFIG REWRITE failed on " + stored.unsavedNodes()
                                    + " of them, which will accept writes again after a restart");
        }
        return stored.cutover().equals(DesiredSource.UNFENCED)
                ? "all of the source's data was replicated, and it may still accept writes"
                : "writes not yet received from the source are missing, and it may still accept writes";
    }
}
