package io.redisreplicaset.operator.clusterimport;

import io.redisreplicaset.operator.api.ClusterSourceStatus;
import io.redisreplicaset.operator.api.OriginStatus;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.SourceState;
import io.redisreplicaset.operator.clusterimport.SourceSurvey.Kind;
import io.redisreplicaset.operator.source.DesiredSource;
import io.redisreplicaset.operator.source.SourceOrigin;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.SourceOutlook;
import io.redisreplicaset.operator.topology.model.SourceReport;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Decides the next step of an import. Its state is in `status.source`, so the operator may restart at any point.
/// A restart forgets only [ImportView#approval], and the user may then have to approve again.
public final class ImportPlanner {
    private static final List<String> CANCEL = List.of("CUTOVER", "cancel");

    private final ImportView view;
    private final ClusterSourceStatus stored;
    private final SourceMasters source;
    private final Optional<ImportProgress> obstacle;

    private ImportPlanner(ImportView view) {
        this.view = view;
        stored = view.stored();
        SourceMasters found = view.survey()
                .map(survey -> SourceMasters.of(stored.masters(), survey))
                .orElseGet(() -> new SourceMasters(stored.masters(), Optional.empty()));
        // If the status was lost, a silent shard may already own slots. No import may begin on top of those.
        boolean mayBeInUse = stored.masters().isEmpty() && !view.silent().isEmpty();
        source = mayBeInUse ? new SourceMasters(List.of(), found.problem()) : found;
        obstacle = ImportProgress.obstacle(view, source);
    }

    public static ImportPlan plan(ImportView view) {
        return YieldedShards.plan(view).orElseGet(() -> new ImportPlanner(view).next());
    }

    private ImportPlan next() {
        boolean isOver = stored.masters().isEmpty()
                ? view.slots() != ImportView.Slots.UNASSIGNED
                : view.slots() == ImportView.Slots.SERVED;
        if (isOver) {
            return FinishedImport.plan(view);
        }
        boolean haveAllCutOver = !stored.cutover().isEmpty() && view.allFollowers(this::hasFinished);
        if (haveAllCutOver || view.slots() == ImportView.Slots.ASSIGNED) {
            return cuttingOver(stored.cutover(), "All shards have cut over, and are getting their slots")
                    .assigning();
        }
        ImportPlan plan = view.desired().cutover().map(this::requested).orElseGet(this::following);
        return view.desired()
                .replaceData()
                .map(new ShardApprovals(view, source, plan)::approve)
                .orElse(plan);
    }

    private boolean hasFinished(ImportShard shard) {
        return (shard.isCutOver() && shard.report().isSettled())
                || (hasLeftImport(shard) && stored.cutover().startsWith(DesiredSource.FORCE));
    }

    /// Without `spec.source`, a shard clears its import state as soon as it has cut over, or if it has no data yet.
    /// The two look alike afterwards, so only a forced cut-over accepts such a shard.
    private boolean hasLeftImport(ImportShard shard) {
        return view.desired().source().isEmpty() && shard.report().stage() == SourceReport.Stage.NONE;
    }

    private ImportPlan following() {
        ImportProgress progress = obstacle.or(() -> ImportProgress.closedSource(view))
                .orElseGet(() -> new ImportProgress(
                        SourceState.FOLLOWING,
                        "The shards follow all masters of the source, and serve after the cut-over"
                                + SourceOrigin.leftBehind(view.origin()) + view.warning()));
        return report(progress, "")
                .ordering(orders(shard -> shard.report().cutover() != SourceReport.Cutover.NONE, _ -> CANCEL));
    }

    private String tokenOf(int index) {
        return view.tokens().apply(source.masters().get(index));
    }

    // ---- Before the cut-over has begun: it may still fail without consequences

    private ImportPlan requested(String how) {
        if (how.equals(stored.cutover())) {
            return how.startsWith(DesiredSource.FORCE) ? force() : proceed(how);
        }
        if (view.dataName()
                .filter(name -> how.equals(DesiredSource.FORCE + name))
                .isPresent()) {
            return view.allFollowers(shard -> shard.isImporting() || shard.isCutOver() || hasLeftImport(shard))
                    ? begin(how)
                    : refuse(following(), "not every shard has begun to import");
        }
        if (!how.equals(DesiredSource.SAFE) && !how.equals(DesiredSource.UNFENCED)) {
            String force = DesiredSource.FORCE + view.dataName().orElse("<status.source.dataName>");
            return refuse(following(), "expected safe, unfenced or " + force + ", got '" + how + "'");
        }
        if (!stored.cutover().isEmpty()) {
            // A weaker mode may finish what a stronger one began. The reverse must start over.
            return stored.cutover().equals(DesiredSource.SAFE) ? begin(how) : following();
        }
        if (obstacle.isPresent() || !following().orders().isEmpty()) {
            return following();
        }
        if (view.lagSeconds() > 0) {
            return cuttingOver("", "The cut-over waits for the shards to catch up with the source");
        }
        if (view.followers().values().stream().anyMatch(ImportShard::awaitsSave)) {
            return cuttingOver("", "The cut-over waits for the shards to save the imported data");
        }
        return refusal()
                .map(why -> refuse(following(), why))
                .orElseGet(() -> how.equals(DesiredSource.SAFE) ? check() : begin(how));
    }

    /// Why a shard could not finish its cut-over, which must be known before the source is closed.
    private Optional<String> refusal() {
        return view.followers().entrySet().stream()
                .flatMap(shard ->
                        refusal(shard.getKey(), shard.getValue().report().outlook()).stream())
                .findFirst();
    }

    private Optional<String> refusal(int index, SourceOutlook outlook) {
        return otherSuccessor(outlook)
                .or(() -> Optional.of(outlook.commitObstacle())
                        .filter(why -> !why.isEmpty())
                        .map(why -> view.shardNames().apply(index) + " could not commit it: " + why));
    }

    private static Optional<String> otherSuccessor(SourceOutlook outlook) {
        return Optional.of(outlook.closedBy())
                .filter(name -> outlook.closure() == SourceOutlook.Closure.OTHER && !name.isEmpty())
                .map("the source has already yielded to "::concat);
    }

    private ImportPlan check() {
        Optional<SourceSurvey> checked = survey(Kind.CHECK);
        if (checked.isEmpty()) {
            return cuttingOver("", "Checking that every node of the source can be closed")
                    .surveying(Kind.CHECK);
        }
        return checked.get()
                .failure()
                .map(why -> refuse(
                        following(),
                        "every node of the source must be closed, but " + why + ". Fix that node, remove it with"
                                + " CLUSTER FORGET, or stop all writers and cut over unfenced"))
                .orElseGet(() -> begin(DesiredSource.SAFE));
    }

    private ImportPlan begin(String how) {
        return cuttingOver(how, "The cut-over has begun").surveying(finalSurvey(how));
    }

    private static Kind finalSurvey(String how) {
        return how.equals(DesiredSource.SAFE) ? Kind.CLOSE : Kind.REREAD;
    }

    static ImportPlan refuse(ImportPlan plan, String why) {
        return plan.withdrawing(
                DesiredSource.CUTOVER, Optional.of(Action.emit(Reason.CUTOVER_FAILED, "cutover: " + why)));
    }

    // ---- After it has begun: the source may be closed, so only the user or a rival ends it early

    /// No shard stops following until a survey has found one master for each slot with all nodes closed. That
    /// master has every write that the source will ever have, and the shard's cut-over waits for the last one.
    private ImportPlan proceed(String how) {
        Optional<String> lostRace = view.followers().values().stream()
                .flatMap(shard -> otherSuccessor(shard.report().outlook()).stream())
                .findFirst();
        if (lostRace.isPresent()) {
            return refuse(following(), lostRace.get());
        }
        Kind kind = finalSurvey(how);
        boolean closes = kind == Kind.CLOSE;
        Optional<SourceSurvey> survey = survey(kind);
        Optional<String> blocker = survey.filter(_ -> closes)
                .flatMap(SourceSurvey::failure)
                .or(() -> obstacle.map(ImportProgress::message))
                .or(() -> survey.isEmpty() ? Optional.of("the source's nodes have not replied yet") : Optional.empty());
        String waits = closes ? "The source may refuse writes already, and the cut-over waits" : "The cut-over waits";
        ImportPlan plan = cuttingOver(how, waits + ": " + blocker.orElseGet(this::slowestShard))
                .surveying(kind);
        if (blocker.isPresent()) {
            return plan;
        }
        return plan.ordering(orders(
                shard -> shard.isImporting()
                        && (hasFailed(shard.report())
                                || !shard.report().cutoverKind().equals(how)),
                report -> hasFailed(report) ? CANCEL : List.of("CUTOVER", how)));
    }

    private static boolean hasFailed(SourceReport report) {
        return report.cutover() == SourceReport.Cutover.FAILED;
    }

    private String slowestShard() {
        return view.followers().entrySet().stream()
                .filter(shard -> shard.getValue().report().cutover() != SourceReport.Cutover.NONE)
                .map(shard -> view.shardNames().apply(shard.getKey()) + ": "
                        + shard.getValue().report().note())
                .findFirst()
                .orElse("the shards are replicating the last writes");
    }

    private ImportPlan force() {
        return cuttingOver(stored.cutover(), "The cut-over waits for every shard to stop following")
                .ordering(orders(ImportShard::isImporting, report -> List.of("FORCE", report.dataName())));
    }

    // ---- Building the plan

    private Optional<SourceSurvey> survey(Kind kind) {
        return view.survey().filter(survey -> survey.kind() == kind);
    }

    private Map<Integer, List<String>> orders(
            Predicate<ImportShard> needsOne, Function<SourceReport, List<String>> words) {
        return view.followers().entrySet().stream()
                .filter(shard -> needsOne.test(shard.getValue()))
                .collect(Collectors.toMap(
                        Map.Entry::getKey, shard -> words.apply(shard.getValue().report())));
    }

    private ImportPlan cuttingOver(String begun, String message) {
        return report(new ImportProgress(SourceState.CUTTING_OVER, message), begun);
    }

    /// Whether all data comes from the source that the spec names now. Another cluster may have the same node IDs.
    private boolean mirrorsSource() {
        return view.followers().entrySet().stream().allMatch(shard -> {
            SourceReport report = shard.getValue().report();
            return report.link() == SourceReport.Link.UP && report.token().equals(tokenOf(shard.getKey()));
        });
    }

    /// @param begun the mode of the cut-over that has begun; empty for none
    private ImportPlan report(ImportProgress progress, String begun) {
        boolean hasLag = view.allFollowers(shard -> shard.report().stage() == SourceReport.Stage.FOLLOWING);
        var status = new ClusterSourceStatus(
                progress.state(),
                hasLag ? view.lagSeconds() : null,
                view.dataName().orElse(null),
                source.masters(),
                begun,
                survey(Kind.CLOSE)
                        .filter(closed -> closed.failures().isEmpty())
                        .map(SourceSurvey::unsavedNodes)
                        .orElse(stored.unsavedNodes()));
        Optional<OriginStatus> origin = view.desired()
                .source()
                .filter(_ -> hasLag
                        && mirrorsSource()
                        && view.survey().filter(SourceSurvey::isNamedNodeUp).isPresent())
                .map(named -> SourceOrigin.imported(named.address()).withLeftBehind(view.leftBehind()));
        return new ImportPlan(
                status, origin, progress.message(), Optional.of(Kind.READ), Map.of(), Optional.empty(), false);
    }
}
