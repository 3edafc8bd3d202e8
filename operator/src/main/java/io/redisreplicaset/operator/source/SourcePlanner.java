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

/// Decides which `REPLICASET SOURCE` command to send the master next, to control an import from an external Redis
/// server. The operator's view may be stale, so the master rechecks any command that could lose data.
///
/// @param holdsData whether the master has keys or functions, or the replica set was in use before
public record SourcePlanner(DesiredSource desired, SourceReport report, boolean holdsData) {

    public SourcePlan next() {
        return desired.replaceData()
                .map(this::replace)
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
                .or(() -> report.stage() == Stage.YIELDED ? Optional.empty() : stageOrLink())
                .orElseGet(SourcePlan.Idle::new);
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
        return "expected " + report.dataName() + ", the name of the data that the set holds now, got '" + name + "'";
    }

    private Optional<SourcePlan> stageOrLink() {
        if (desired.source().isEmpty()) {
            return withoutSource();
        }
        return switch (report.stage()) {
            case NONE -> holdsData ? Optional.empty() : Optional.of(Order.of("BEGIN"));
            case CUT_OVER -> Optional.empty();
            // A request that is left over from the last cut-over must be refused first, or it would take the writes
            // back.
            case YIELDED ->
                link().filter(_ -> report.mayFailBack() && desired.cutover().isEmpty());
            // An error in the address or credentials must not block a forced cut-over.
            case AWAITING, FOLLOWING, TORN -> link().filter(_ -> !isForced());
        };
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
        return switch (report.stage()) {
            case NONE -> Optional.empty();
            case AWAITING -> Optional.of(Order.of("END"));
            case CUT_OVER -> desired.cutover().isEmpty() ? Optional.of(Order.of("END")) : Optional.empty();
            case FOLLOWING, TORN, YIELDED ->
                report.token().isEmpty() ? Optional.empty() : Optional.of(Order.of("UNLINK"));
        };
    }

    /// Whether the master already has the current address and credentials of the external server in `spec.source`.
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
            // Keep the request annotation until the end of the import would survive a failover. Before then, a new
            // master might have to run the request again.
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
