package io.redisreplicaset.operator.source;

import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.source.SourcePlan.Order;
import io.redisreplicaset.operator.source.SourcePlan.Withdraw;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.SourceReport;
import io.redisreplicaset.operator.topology.model.SourceReport.Cutover;
import io.redisreplicaset.operator.topology.model.SourceReport.Stage;
import java.util.List;
import java.util.Optional;

/// Decides the next `REPLICASET SOURCE` command for the master. The master rechecks anything that could lose data,
/// because this operator's view may be stale.
///
/// @param holdsData whether the master has keys or functions, or the set was in use before
public record SourcePlanner(DesiredSource desired, SourceReport report, boolean holdsData) {

    public SourcePlan next() {
        return desired.replaceData()
                .map(this::replace)
                .or(this::stageOrLink)
                .or(() -> desired.cutover().map(this::cutOver))
                .orElseGet(
                        () -> report.cutover() == Cutover.NONE ? new SourcePlan.Idle() : Order.of("CUTOVER", "cancel"));
    }

    private SourcePlan replace(String name) {
        if (desired.source().isEmpty()) {
            return refuse(
                    DesiredSource.REPLACE_DATA, Reason.SOURCE_REFUSED, "replace-data: the set has no spec.source");
        }
        return name.equals(report.dataName())
                ? new Order(List.of("REPLACE", name), Optional.of(DesiredSource.REPLACE_DATA))
                : refuse(DesiredSource.REPLACE_DATA, Reason.SOURCE_REFUSED, "replace-data: " + otherData(name));
    }

    private String otherData(String name) {
        return "wanted " + report.dataName() + ", the name of the data that the set holds now, got '" + name + "'";
    }

    private Optional<SourcePlan> stageOrLink() {
        if (desired.source().isEmpty()) {
            return withoutSource();
        }
        return switch (report.stage()) {
            case NONE -> holdsData ? Optional.empty() : Optional.of(Order.of("BEGIN"));
            case CUT_OVER, YIELDED -> Optional.empty();
            // Send the source's address and credentials (LINK) if the master lacks them. Skip this in a forced
            // cut-over, which a rejected LINK would otherwise block.
            case AWAITING, FOLLOWING, TORN ->
                desired.source().get().access() instanceof SourceAccess.Known access && !isLinked() && !isForced()
                        ? Optional.of(new SourcePlan.Link(access))
                        : Optional.empty();
        };
    }

    /// Handles an absent `spec.source`. A set with imported data stays read-only: the source may still take writes, and
    /// two masters would diverge permanently.
    private Optional<SourcePlan> withoutSource() {
        return switch (report.stage()) {
            case NONE, YIELDED -> Optional.empty();
            case AWAITING -> Optional.of(Order.of("END"));
            case CUT_OVER -> desired.cutover().isEmpty() ? Optional.of(Order.of("END")) : Optional.empty();
            case FOLLOWING, TORN -> report.token().isEmpty() ? Optional.empty() : Optional.of(Order.of("UNLINK"));
        };
    }

    /// Whether the master follows the source that the resource names, and not one that it named before.
    private boolean isLinked() {
        return desired.source()
                .filter(source -> source.access() instanceof SourceAccess.Known(String token, String _)
                        && token.equals(report.token()))
                .isPresent();
    }

    private boolean isForced() {
        return desired.cutover()
                .filter(how -> how.startsWith(DesiredSource.FORCE))
                .isPresent();
    }

    private SourcePlan cutOver(String how) {
        if (report.stage() == Stage.CUT_OVER) {
            // Keep the annotation while a failover could undo the cut-over: the next master would need it again.
            return report.isSettled() ? new Withdraw(DesiredSource.CUTOVER, Optional.empty()) : new SourcePlan.Idle();
        }
        if (report.stage() == Stage.NONE) {
            return fail("the set follows no source");
        }
        if (isForced()) {
            String name = how.substring(DesiredSource.FORCE.length());
            return name.equals(report.dataName()) ? Order.of("FORCE", name) : fail(otherData(name));
        }
        if (!how.equals(DesiredSource.SAFE) && !how.equals(DesiredSource.UNFENCED)) {
            return fail("wanted safe, unfenced or " + DesiredSource.FORCE + report.dataName() + ", got '" + how + "'");
        }
        if (report.stage() == Stage.YIELDED || desired.source().isEmpty()) {
            return fail("the set follows no source, and only " + DesiredSource.FORCE + report.dataName()
                    + " makes it writable");
        }
        if (!report.cutoverKind().isEmpty() && !report.cutoverKind().equals(how)) {
            // The requested kind of cut-over changed. Restart or cancel the attempt, so it is not mistaken for the new
            // kind.
            return isLinked() ? Order.of("CUTOVER", how) : Order.of("CUTOVER", "cancel");
        }
        return switch (report.cutover()) {
            case NONE ->
                isLinked() && report.link() != SourceReport.Link.NONE
                        ? Order.of("CUTOVER", how)
                        : new SourcePlan.Idle();
            case WAITING, HOLDING, FENCING -> new SourcePlan.Idle();
            case FAILED -> fail(report.note() + ". The set keeps replicating from the source");
        };
    }

    private static SourcePlan fail(String why) {
        return refuse(DesiredSource.CUTOVER, Reason.CUTOVER_FAILED, "cutover: " + why);
    }

    private static SourcePlan refuse(String annotation, Reason reason, String why) {
        return new Withdraw(annotation, Optional.of(Action.emit(reason, why)));
    }
}
