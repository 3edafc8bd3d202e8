package io.redisreplicaset.operator.source;

import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.SourceStatus;
import io.redisreplicaset.operator.source.SourcePlan.Order;
import io.redisreplicaset.operator.source.SourcePlan.Withdraw;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.SourceOutlook;
import io.redisreplicaset.operator.topology.model.SourceReport;
import io.redisreplicaset.operator.topology.model.SourceReport.Cutover;
import io.redisreplicaset.operator.topology.model.SourceReport.Stage;
import java.util.List;
import java.util.Optional;

/// Decides which `REPLICASET SOURCE` command to send the master next, to control an import from an external Redis
/// server. The operator's view may be stale, so the master rechecks any command that could lose data.
///
/// @param isEmpty whether the master has neither keys nor functions
/// @param sentApproval the last value of `replace-data` that a master has accepted from this operator
public record SourcePlanner(
        DesiredSource desired,
        SourceReport report,
        SourceMemory memory,
        boolean isEmpty,
        Optional<String> sentApproval) {
    /// The successor's ID in a restored yield. No import has it, because no safe cut-over can follow a data loss.
    private static final String NO_IMPORT = "lost";

    public SourcePlan next() {
        return desired.replaceData()
                .map(this::replace)
                .or(this::restoreFence)
                .or(this::stageOrLink)
                .or(() -> desired.cutover().map(this::cutOver))
                .orElseGet(
                        () -> report.cutover() == Cutover.NONE ? new SourcePlan.Idle() : Order.of("CUTOVER", "cancel"));
    }

    /// Decides for a shard, whose cut-over only its sharded set may start or cancel.
    public SourcePlan nextForShard() {
        if (desired.cutover().isPresent()) {
            return fail("all shards cut over together, so annotate the RedisShardedSet instead");
        }
        return desired.replaceData()
                .map(this::replace)
                .or(this::restoreFence)
                .or(() -> hasYielded() ? Optional.empty() : stageOrLink())
                .orElseGet(SourcePlan.Idle::new);
    }

    private boolean hasYielded() {
        return report.stage() == Stage.YIELDED && (memory.successor().isPresent() || !memory.isClosedStandby(report));
    }

    /// Whether an import needs the user's approval.
    boolean holdsData() {
        return !isEmpty || memory.wasInUse();
    }

    /// Whether the master accepts writes although the set must be read-only, because its data was lost.
    boolean hasLostFence() {
        return report.stage() == Stage.NONE && memory.needsCutover();
    }

    /// An older release can be closed only by beginning an import, which would replace any data without approval.
    boolean canRestoreFence() {
        return report.record().isKept() || isEmpty;
    }

    /// Makes the master's record agree with the status again after a data loss.
    private Optional<SourcePlan> restoreFence() {
        if (memory.isEarlierCutover(report)) {
            return Optional.of(Order.of("END"));
        }
        Optional<String> successor = memory.successor().filter(name -> !name.equals(SourceStatus.UNKNOWN_SUCCESSOR));
        boolean hasLostSuccessor =
                report.stage() == Stage.YIELDED && report.record().successor().isEmpty() && successor.isPresent();
        if (report.record().isKept() && (hasLostFence() || hasLostSuccessor)) {
            return Optional.of(
                    successor.map(name -> Order.of("CLOSE", NO_IMPORT, name)).orElse(Order.of("CLOSE", "-", "-")));
        }
        return hasLostFence() && isEmpty ? Optional.of(Order.of("BEGIN")) : Optional.empty();
    }

    private SourcePlan replace(String name) {
        if (desired.source().isEmpty()) {
            return refuse(
                    DesiredSource.REPLACE_DATA, Reason.SOURCE_REFUSED, "replace-data: the set has no spec.source");
        }
        if (hasUsedApproval(name)) {
            return new Withdraw(DesiredSource.REPLACE_DATA, Optional.empty());
        }
        if (!name.equals(report.dataName())) {
            return refuse(DesiredSource.REPLACE_DATA, Reason.SOURCE_REFUSED, "replace-data: " + otherData(name));
        }
        // With earlier settings, the master would use the approval to copy the previous source.
        return report.token().isEmpty() || isLinked()
                ? new Order(List.of("REPLACE", name), Optional.of(name))
                : Order.of("UNLINK");
    }

    /// Whether the master's report shows the effect of the approval. The annotation stays until then, or the status
    /// would still ask for an approval after its removal. The full sync itself changes the data's name.
    private boolean hasUsedApproval(String name) {
        return sentApproval.equals(Optional.of(name))
                && switch (report.stage()) {
                    case AWAITING -> true;
                    case FOLLOWING, TORN -> !name.equals(report.dataName());
                    case NONE, CUT_OVER, YIELDED -> false;
                };
    }

    private String otherData(String name) {
        return "expected " + report.dataName() + ", the name of the data that the set holds now, got '" + name + "'";
    }

    private Optional<SourcePlan> stageOrLink() {
        if (desired.source().isEmpty()) {
            return withoutSource();
        }
        return switch (report.stage()) {
            case NONE -> holdsData() ? Optional.empty() : Optional.of(Order.of("BEGIN"));
            case CUT_OVER -> Optional.empty();
            // A request that is left over from the last cut-over must be refused first, or it would take the writes
            // back.
            case YIELDED -> followAgain().filter(_ -> desired.cutover().isEmpty());
            // An error in the address or credentials must not block a forced cut-over.
            case AWAITING, FOLLOWING, TORN -> link().filter(_ -> !isForced());
        };
    }

    /// Fails back, or restarts the import of a standby that has no data left. A set that has yielded needs approval
    /// even if it is empty, because its `spec.source` may still name a set that follows this one.
    private Optional<SourcePlan> followAgain() {
        if (report.mayFailBack()) {
            return link();
        }
        return isEmpty && !hasYielded() ? Optional.of(Order.of("REPLACE", report.dataName())) : Optional.empty();
    }

    /// Sends the external server's address and credentials if the master lacks them.
    private Optional<SourcePlan> link() {
        return desired.source().orElseThrow().access() instanceof SourceAccess.Known access && !isLinked()
                ? Optional.of(new SourcePlan.Link(access))
                : Optional.empty();
    }

    /// Plans the next step when `spec.source` is not set. If it was removed during an import, the replica set stays
    /// read-only. The external server may still accept writes, and two writable copies would diverge permanently.
    private Optional<SourcePlan> withoutSource() {
        Optional<SourcePlan> end = Optional.of(Order.of("END"));
        Optional<SourcePlan> unlink = report.token().isEmpty() ? Optional.empty() : Optional.of(Order.of("UNLINK"));
        return switch (report.stage()) {
            case NONE -> Optional.empty();
            case AWAITING -> memory.needsCutover() ? unlink : end;
            // Until the status has the cut-over, a master without a stage would look as if it had lost its data.
            case CUT_OVER -> end.filter(_ -> desired.cutover().isEmpty() && !memory.needsCutover());
            case FOLLOWING, TORN, YIELDED -> unlink;
        };
    }

    /// Whether the master already has the current address and credentials of the external server in `spec.source`.
    private boolean isLinked() {
        return desired.hasToken(report.token());
    }

    private boolean isForced() {
        return desired.cutover()
                .filter(how -> how.startsWith(DesiredSource.FORCE))
                .isPresent();
    }

    private SourcePlan cutOver(String how) {
        if (report.stage() == Stage.CUT_OVER) {
            if (memory.wantsAnotherImport(desired, report)) {
                return fail("the set has imported nothing from "
                        + desired.source().orElseThrow().address() + ". See the condition SourceLinked");
            }
            // Keep the request annotation until the end of the import would survive a failover. Before then, a new
            // master might have to run the request again.
            return report.isSettled() ? new Withdraw(DesiredSource.CUTOVER, Optional.empty()) : new SourcePlan.Idle();
        }
        if (report.stage() == Stage.NONE) {
            return hasLostFence() && desired.forces(report.dataName())
                    ? new Withdraw(DesiredSource.CUTOVER, Optional.empty())
                    : fail("the set follows no source");
        }
        if (isForced()) {
            String name = how.substring(DesiredSource.FORCE.length());
            return name.equals(report.dataName()) ? Order.of("FORCE", name) : fail(otherData(name));
        }
        if (!how.equals(DesiredSource.SAFE) && !how.equals(DesiredSource.UNFENCED)) {
            return fail(
                    "expected safe, unfenced or " + DesiredSource.FORCE + report.dataName() + ", got '" + how + "'");
        }
        if (report.stage() == Stage.YIELDED || desired.source().isEmpty()) {
            return fail("the set follows no source, and only " + DesiredSource.FORCE + report.dataName()
                    + " makes it writable");
        }
        if (!report.cutoverKind().isEmpty() && !report.cutoverKind().equals(how)) {
            // The user changed the mode for ending the import, for example from `unfenced` to `safe`. Restart or cancel
            // the running operation, so that its result is not taken for that of the new mode.
            return isLinked() ? Order.of("CUTOVER", how) : Order.of("CUTOVER", "cancel");
        }
        return switch (report.cutover()) {
            case NONE ->
                isLinked() && report.link() != SourceReport.Link.NONE
                        ? Order.of("CUTOVER", how)
                        : new SourcePlan.Idle();
            case WAITING, HOLDING, FENCING -> new SourcePlan.Idle();
            case FAILED ->
                fail(report.note()
                        + (report.outlook().closure() == SourceOutlook.Closure.NONE
                                ? ". The set keeps replicating from the source"
                                : ""));
        };
    }

    private static SourcePlan fail(String why) {
        return refuse(DesiredSource.CUTOVER, Reason.CUTOVER_FAILED, "cutover: " + why);
    }

    private static SourcePlan refuse(String annotation, Reason reason, String why) {
        return new Withdraw(annotation, Optional.of(Action.emit(reason, why)));
    }
}
