package io.redisreplicaset.datanode.membership;

import java.util.Optional;

/// Decides whether a set member is ready. Services send clients only to ready pods, and the PodDisruptionBudget counts
/// them.
public final class Readiness {
    private final NodeState node;

    Readiness(NodeState node) {
        this.node = node;
    }

    /// Why this data node is not ready; empty if it is.
    ///
    /// @param linkStatus the state of the link to the upstream: `up`, `sync`, `down` or `none`
    public Optional<String> obstacle(String linkStatus, long nowNanos) {
        return switch (node.role()) {
            case MASTER -> masterObstacle(nowNanos);
            case REPLICA -> linkObstacle(linkStatus).or(this::replicaObstacle);
            case JOINING, FENCED ->
                Optional.of("the node is " + node.role().word() + ": waiting for the coordinator to assign a role");
        };
    }

    /// A master that takes no writes on purpose, during a switchover or an import, stays ready.
    private Optional<String> masterObstacle(long nowNanos) {
        Mastership master = node.mastership;
        return master.acceptsWrites(nowNanos) || master.isPaused() || !master.isIsolated(nowNanos)
                ? Optional.empty()
                : Optional.of("writes are rejected: the master can't reach a majority of the replica set");
    }

    /// A ready replica lets a drain evict another member, so both its copy and its vote must count.
    private Optional<String> replicaObstacle() {
        if (node.copy.awaitsSave()) {
            return Optional.of("the data of the full sync is not on disk yet");
        }
        if (!node.history.isIntact()) {
            return Optional.of("the replica may lack writes that it acknowledged: waiting for it to catch up");
        }
        if (node.catchUp.isPending()) {
            return Optional.of("the replica is catching up with the master");
        }
        return node.vote.isHeld()
                ? Optional.empty()
                : Optional.of("the replica is not a voter: waiting for a change of voters to be committed");
    }

    /// Why a replica with this link is not ready. It is the only rule for a replica outside a set.
    public static Optional<String> linkObstacle(String linkStatus) {
        return switch (linkStatus) {
            case "up" -> Optional.empty();
            case "none" ->
                Optional.of("an election has started a later epoch: waiting for the coordinator to assign a role");
            default -> Optional.of("the link to the upstream is " + linkStatus);
        };
    }

    /// Whether a replica has applied nothing for too long to be ready. This reads no state, because the probe must
    /// answer it while the main thread is busy.
    public static boolean isStalled(long stalledMillis, long detectionMillis) {
        return stalledMillis >= detectionMillis;
    }
}
