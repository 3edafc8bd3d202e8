package io.redisreplicaset.operator.resource;

import io.redisreplicaset.operator.api.Durability;
import io.redisreplicaset.operator.api.TopologyType;
import io.redisreplicaset.operator.failover.CoordinatorState;
import io.redisreplicaset.operator.failover.FailoverMachine;
import io.redisreplicaset.operator.failover.FailoverStep;
import io.redisreplicaset.operator.topology.model.Attempt;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.MaintenanceIntent;
import io.redisreplicaset.operator.topology.model.MasterRecord;
import io.redisreplicaset.operator.topology.model.ObservedSet;
import io.redisreplicaset.operator.topology.model.SetIntent;
import io.redisreplicaset.operator.topology.model.SetRecord;
import io.redisreplicaset.operator.topology.model.StorageKind;
import io.redisreplicaset.operator.topology.model.UnreplicatedWrites;
import io.redisreplicaset.operator.topology.model.VoterGroup;
import io.redisreplicaset.operator.topology.model.WriteFence;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/// A coordinator's view of the set `cache`: three data nodes, all voters, with node 0 as master of epoch 1.
public record ViewFixture(ClusterView view) {
    static final String SET = "cache";
    static final String REVISION = "0123456789";

    /// The current time on the coordinator's clock.
    public static final Instant NOW = Instant.parse("2026-11-21T10:00:00Z");

    public static ViewFixture of(ObservedNodeBuilder... nodes) {
        return at(NOW, nodes);
    }

    public static ViewFixture at(Instant now, ObservedNodeBuilder... nodes) {
        List<ObservedNodeBuilder> all = Arrays.asList(nodes);
        ObservedSet observed = new ObservedSet(
                all.stream()
                        .filter(ObservedNodeBuilder::exists)
                        .map(node -> node.observed(now))
                        .toList(),
                Optional.empty());
        return new ViewFixture(new ClusterView(record(), observed, intent(3), now));
    }

    public static ViewFixture atRest() {
        return of(ObservedNodeBuilder.master(0), ObservedNodeBuilder.replica(1), ObservedNodeBuilder.replica(2));
    }

    public static SetIntent intent(int replicas) {
        return new SetIntent(
                SET,
                replicas,
                Durability.ASYNC,
                OptionalInt.empty(),
                TopologyType.STAR,
                Duration.ofSeconds(2),
                Duration.ofSeconds(30),
                StorageKind.VOLUMES,
                true,
                false,
                REVISION,
                Optional.empty(),
                OptionalLong.empty(),
                Optional.empty(),
                false,
                MaintenanceIntent.DEFAULT,
                false,
                false,
                false,
                WriteFence.NONE,
                Optional.empty());
    }

    private static SetRecord record() {
        VoterGroup voters = new VoterGroup(
                List.of(
                        ObservedNodeBuilder.master(0).voter(),
                        ObservedNodeBuilder.replica(1).voter(),
                        ObservedNodeBuilder.replica(2).voter()),
                2);
        return new SetRecord(
                "7",
                1,
                1,
                1,
                voters,
                Optional.empty(),
                Optional.of(new MasterRecord(ObservedNodeBuilder.master(0).voter(), 1)),
                Optional.empty(),
                0,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                0,
                UnreplicatedWrites.NONE);
    }

    public ViewFixture with(SetRecord record) {
        return new ViewFixture(view.with(record));
    }

    public ViewFixture with(Attempt attempt) {
        return with(view.record().withAttempt(Optional.of(attempt)));
    }

    public ViewFixture wanting(int replicas) {
        return new ViewFixture(new ClusterView(view.record(), view.observed(), intent(replicas), view.now()));
    }

    /// Runs one step of the failover state machine on this view.
    public FailoverStep step() {
        return FailoverMachine.step(view, CoordinatorState.fresh("somebody", view.now()));
    }
}
