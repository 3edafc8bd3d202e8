package io.redisreplicaset.operator.sim.engine;

import static io.redisreplicaset.operator.sim.engine.Timeline.MS;
import static io.redisreplicaset.operator.sim.engine.Timeline.SECOND;

import io.redisreplicaset.datanode.resp.RespValue;
import io.redisreplicaset.operator.coordinator.SourceSync;
import io.redisreplicaset.operator.node.Sealing;
import io.redisreplicaset.operator.source.DesiredSource;
import io.redisreplicaset.operator.source.SavedCutover;
import io.redisreplicaset.operator.source.SourceAccess;
import io.redisreplicaset.operator.source.SourceMemory;
import io.redisreplicaset.operator.source.SourcePlan;
import io.redisreplicaset.operator.source.SourcePlanner;
import io.redisreplicaset.operator.source.SourceStatusReport;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.SourceReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The operator's `SourceSync` on the simulated network: runs the production [SourcePlanner] and [SourceStatusReport],
/// and sends the master one command at a time.
final class SimSourceSync {
    private static final long RETRY_NANOS = 2 * SECOND;
    /// The time until the effect of a command is visible to an operator that polls.
    private static final long COOLDOWN_NANOS = 250 * MS;

    private final World world;
    private final SimCluster cluster;
    private final SourceResource resource;
    private @Nullable RespConnection connection;
    private long notBefore;
    private String refusal = "";
    private Optional<String> sentApproval = Optional.empty();

    SimSourceSync(World world, SimCluster cluster) {
        this.world = world;
        this.cluster = cluster;
        this.resource = cluster.source();
    }

    void reconcile(ClusterView view) {
        if (connection != null || world.time().now() < notBefore) {
            return;
        }
        DesiredSource desired = resource.desired();
        sentApproval = sentApproval.filter(_ -> desired.replaceData().isPresent());
        SourceMemory before = SourceMemory.of(resource.status());
        Optional<NodeStatus> master =
                view.servingMaster().filter(_ -> view.record().attempt().isEmpty());
        if (master.isEmpty()) {
            SourceStatusReport.withoutMaster(desired, before).ifPresent(report -> store(report, before, before, view));
            return;
        }
        SourceReport report = SavedCutover.report(view, master.get(), before);
        SourceMemory memory = before.after(desired, report, view.now());
        var planner = new SourcePlanner(
                desired, report, memory, master.get().history().empty(), sentApproval);
        SourceStatusReport.of(planner, refusal).ifPresent(present -> store(present, before, memory, view));
        refusal = "";
        execute(planner.next(), view);
    }

    private void store(SourceStatusReport report, SourceMemory before, SourceMemory after, ClusterView view) {
        var describe = SourceSync.describe(Optional.of(report), before, after, view.now(), 1);
        resource.store(describe.apply(resource.status()), report.message());
    }

    private void execute(SourcePlan plan, ClusterView view) {
        switch (plan) {
            case SourcePlan.Idle() -> {}
            case SourcePlan.Withdraw(String annotation, Optional<Action.Emit> event) -> {
                event.ifPresent(
                        emit -> world.trace().add(cluster.name(), emit.reason().name(), emit.message()));
                if (event.isPresent()) {
                    resource.refuse(annotation);
                } else {
                    resource.remove(annotation);
                }
            }
            case SourcePlan.Order(List<String> words, Optional<String> approval) -> {
                world.trace().add(cluster.name(), "command", "SOURCE " + String.join(" ", words));
                send(view, words, approval);
            }
            case SourcePlan.Link(SourceAccess.Known access) ->
                send(view, List.of("LINK", Sealing.seal(Scenario.PASSWORD, access.text())), Optional.empty());
        }
    }

    private void send(ClusterView view, List<String> words, Optional<String> approval) {
        long epoch = view.record().master().orElseThrow().epoch();
        List<String> command = new ArrayList<>(List.of("REPLICASET", "SOURCE", cluster.setId(), Long.toString(epoch)));
        command.addAll(words);
        connection =
                new RespConnection(world, SimCoordinator.HOST, cluster.master().address(Pod.PORT));
        connection.call(
                List.of(SimLink.LOGIN, command),
                cluster.intent().deadlines().command(),
                replies -> answered(replies.getLast(), approval),
                _ -> finish(RETRY_NANOS));
    }

    private void answered(RespValue reply, Optional<String> approval) {
        if (reply instanceof RespValue.Failure(String error)) {
            world.trace().add(cluster.name(), "refusal", error);
            refusal = error;
            finish(RETRY_NANOS);
        } else {
            sentApproval = approval.or(() -> sentApproval);
            finish(COOLDOWN_NANOS);
        }
    }

    private void finish(long pauseNanos) {
        close();
        notBefore = world.time().now() + pauseNanos;
    }

    void close() {
        if (connection != null) {
            connection.close();
            connection = null;
        }
    }
}
