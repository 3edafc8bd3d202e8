package io.redisreplicaset.operator.sim;

import io.redisreplicaset.operator.coordinator.StatusDiff;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.Observation;
import io.redisreplicaset.operator.topology.model.ObservedNode;
import io.redisreplicaset.operator.topology.model.ReadyState;
import io.redisreplicaset.operator.topology.model.RejectedCommand;
import io.redisreplicaset.operator.topology.model.SetRecord;
import java.time.Instant;
import java.util.Optional;

/// One coordinator's cached observations of one pod.
final class PodObservations {
    /// The run id of the process that was observed as master of an epoch.
    private record MasterRun(long epoch, String runId) {}

    private final Instant since;
    private Cluster.PodView pod;
    private ReadyState ready;
    private Observation<NodeStatus> status;
    private Optional<RejectedCommand> refusal = Optional.empty();
    private Optional<MasterRun> masterRun = Optional.empty();

    PodObservations(Cluster.PodView pod, Instant now) {
        this.pod = pod;
        this.since = now;
        this.ready = new ReadyState(pod.isReady(), now);
        this.status = new Observation.Unknown<>("not asked yet", Instant.MIN);
    }

    Cluster.PodView pod() {
        return pod;
    }

    boolean isOf(Cluster.PodView other) {
        return pod.host().equals(other.host());
    }

    void learn(Cluster.PodView newer, Instant now) {
        pod = newer;
        ready = ready.observing(newer.isReady(), now);
    }

    /// Stores a node status. Replies may arrive out of order, so the one to the latest request wins.
    void learn(Observation<NodeStatus> fact) {
        if (!fact.at().isBefore(status.at())) {
            status = fact;
        }
    }

    boolean isChangedBy(Observation<NodeStatus> fact) {
        return StatusDiff.differ(status, fact);
    }

    void learn(RejectedCommand newer) {
        refusal = Optional.of(newer);
    }

    ObservedNode observed(SetRecord record) {
        long epoch = record.master().map(master -> master.epoch()).orElse(0L);
        Optional<NodeStatus> known = status.known();
        if (known.filter(reported -> reported.isMasterOf(epoch)).isPresent()
                && masterRun.filter(run -> run.epoch() == epoch).isEmpty()) {
            masterRun = known.map(reported -> new MasterRun(epoch, reported.runId()));
        }
        boolean restarted = masterRun
                .filter(run -> run.epoch() == epoch)
                .filter(run -> known.filter(reported -> !reported.runId().equals(run.runId()))
                        .isPresent())
                .isPresent();
        return new ObservedNode(
                pod.name(),
                Optional.of(pod.address()),
                pod.isDeleting(),
                ready,
                since,
                restarted,
                pod.revision(),
                pod.label(),
                status,
                refusal,
                Optional.empty());
    }
}
