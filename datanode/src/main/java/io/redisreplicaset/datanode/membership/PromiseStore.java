package io.redisreplicaset.datanode.membership;

import io.redisreplicaset.datanode.membership.Effect.PersistMeta;
import io.redisreplicaset.datanode.membership.Outcome.Refused;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// Tracks this node's latest election vote, and whether it is on disk yet. Rejects commands that conflict with the
/// vote, such as those from an older election.
final class PromiseStore {
    /// In a [SelfElection], a promise is made to this prefix and the candidate's node ID.
    static final String CANDIDATE = "candidate:";

    private NodeMeta meta;
    /// The contents of `node.meta` that are known to be on disk. The `meta` field may be newer while a write is
    /// pending.
    private NodeMeta durable;
    /// The contents last queued for writing to `node.meta`. A write can be skipped only if it matches both these
    /// and the contents on disk, since the queued write may still complete.
    private NodeMeta submitted;
    /// The epoch in which this node may be promoted to master. It is set when the node votes, and is 0 before that
    /// and after use.
    ///
    /// Unlike the vote, it deliberately does not survive a restart. The node may have lost the data for which it
    /// was chosen, and a second promotion would create two different replication streams for one epoch.
    private long promotableEpoch;
    /// Whether the node has shut down. Its final replication offset is saved, so it must apply no more writes.
    private boolean hasStopped;

    PromiseStore(NodeMeta onDisk) {
        meta = onDisk;
        durable = onDisk;
        submitted = onDisk;
    }

    NodeMeta meta() {
        return meta;
    }

    NodeMeta durable() {
        return durable;
    }

    long promisedEpoch() {
        return meta.promisedEpoch();
    }

    /// Changes the election state in memory. Returns the action that saves it to `node.meta`, or nothing if the
    /// file is up to date.
    List<Effect> change(UnaryOperator<NodeMeta> change) {
        meta = change.apply(meta);
        return writeIfNeeded();
    }

    List<Effect> writeIfNeeded() {
        return meta.equals(durable) && meta.equals(submitted) ? List.of() : List.of(write());
    }

    PersistMeta write() {
        submitted = meta;
        return new PersistMeta(meta);
    }

    void persisted(NodeMeta written) {
        durable = written;
    }

    List<Effect> promise(long epoch, String coordinator) {
        promotableEpoch = epoch;
        return change(known -> known.promising(epoch, coordinator));
    }

    void consumePromotion() {
        promotableEpoch = 0;
    }

    void markStopped() {
        hasStopped = true;
        consumePromotion();
    }

    boolean hasStopped() {
        return hasStopped;
    }

    /// Whether this node's latest vote has not reached the disk. Votes are reported only once saved, so no election
    /// can have counted it.
    boolean isPromiseUnwritten() {
        return meta.promisedEpoch() > durable.promisedEpoch();
    }

    boolean isPromisedOnDisk(long epoch, String coordinator) {
        return epoch == durable.promisedEpoch() && coordinator.equals(durable.promisedTo());
    }

    /// See [Ballot#candidate].
    String candidate() {
        return durable.promisedTo().startsWith(CANDIDATE) ? durable.promisedTo().substring(CANDIDATE.length()) : "";
    }

    /// Whether the latest promise, even if it is not on disk yet, is a vote in a [SelfElection].
    boolean isPromisedToCandidate() {
        return meta.promisedTo().startsWith(CANDIDATE);
    }

    /// Whether this process has voted for itself in `epoch`, and has neither used nor left that promise.
    boolean isCandidateIn(long epoch) {
        return promotableEpoch == epoch && isPromisedOnDisk(epoch, CANDIDATE + meta.nodeId());
    }

    boolean isTooFarAhead(long epoch) {
        return IdentifierRules.isTooFarAhead(epoch, meta.promisedEpoch());
    }

    long maxAcceptedEpoch() {
        return meta.promisedEpoch() + IdentifierRules.MAX_EPOCH_STEP;
    }

    Optional<Refused> refusalToServe(long epoch) {
        if (epoch < 1) {
            return Optional.of(new Refused("ERR epoch: expected an integer from 1 up, got " + epoch));
        }
        if (isTooFarAhead(epoch)) {
            return Optional.of(
                    new Refused("EPOCHJUMP epoch: expected at most " + maxAcceptedEpoch() + ", got " + epoch));
        }
        return epoch < meta.promisedEpoch() ? Optional.of(staleEpoch()) : Optional.empty();
    }

    /// Returns why this node cannot become a master or replica in `epoch`; empty if it can.
    Optional<Refused> refusalToBegin(long epoch) {
        return hasStopped ? Optional.of(new Refused("ERR This node is shutting down")) : refusalToServe(epoch);
    }

    Optional<Refused> refusalToPromise(long epoch, String coordinator) {
        boolean isPromisedToAnother = epoch == meta.promisedEpoch() && !coordinator.equals(meta.promisedTo());
        return refusalToServe(epoch)
                .or(() -> refusalOf(coordinator))
                .or(() -> isPromisedToAnother ? Optional.of(staleEpoch()) : Optional.empty());
    }

    Optional<Refused> refusalToPromote(long epoch, String coordinator) {
        boolean mayPromote = isPromisedOnDisk(epoch, coordinator) && promotableEpoch == epoch;
        return mayPromote
                ? Optional.empty()
                : Optional.of(new Refused("NOPROMISE epoch " + epoch + " was not promised to " + coordinator
                        + " by this process; promised " + durable.promisedEpoch() + " to '" + durable.promisedTo()
                        + "'"));
    }

    static Optional<Refused> refusalOf(String coordinator) {
        try {
            IdentifierRules.requireWord("coordinator", coordinator, IdentifierRules.MAX_COORDINATOR_LENGTH);
            return Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.of(new Refused("ERR " + e.getMessage()));
        }
    }

    private Refused staleEpoch() {
        return new Refused("STALEEPOCH promised " + meta.promisedEpoch() + " to " + meta.promisedTo());
    }
}
