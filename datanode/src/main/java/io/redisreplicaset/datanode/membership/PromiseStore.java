package io.redisreplicaset.datanode.membership;

import io.redisreplicaset.datanode.membership.Effect.PersistMeta;
import io.redisreplicaset.datanode.membership.Outcome.Refused;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// Tracks this node's promised epoch, both durable and pending, and rejects commands that would violate it.
final class PromiseStore {
    private NodeMeta meta;
    /// The version known to be on disk; `meta` may be newer while a write is pending.
    private NodeMeta durable;
    /// The last version submitted for writing. It may still overwrite the file, so matching `durable` is not enough to
    /// skip a write.
    private NodeMeta submitted;
    /// The epoch in which this node may be promoted, set by a FENCE to *this process*; 0 for none or once used. A
    /// FENCE from before a restart still excludes older epochs but allows no promotion: the data for which the node
    /// was chosen may be gone, and repeating a promotion after a crash would fork the epoch's replication stream.
    private long promotableEpoch;
    /// Whether the node has shut down. Its final position is saved, so no more data may be added.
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

    /// Updates the state in memory and returns the effect that persists it, if needed.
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

    /// Whether the latest promise is not on disk (pending or failed), so no election can have counted it.
    boolean isPromiseUnwritten() {
        return meta.promisedEpoch() > durable.promisedEpoch();
    }

    boolean isPromisedOnDisk(long epoch, String coordinator) {
        return epoch == durable.promisedEpoch() && coordinator.equals(durable.promisedTo());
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
