package io.redisreplicaset.datanode.membership;

import io.redisreplicaset.datanode.membership.Outcome.Accepted;
import io.redisreplicaset.datanode.membership.Outcome.Refused;
import java.util.List;
import java.util.Optional;

/// Holds this data node's [Permit], and handles `REPLICASET PERMIT`. Losing the permit is safe.
public final class Permits {
    private final MembershipConfig config;
    private final PromiseStore promises;
    private final LocalHistory history;
    private Optional<Permit> latest = Optional.empty();

    /// Whether `SUSPEND` has come after the last grant, even if there was no permit to suspend.
    private boolean isSuspended;

    Permits(MembershipConfig config, PromiseStore promises, LocalHistory history) {
        this.config = config;
        this.promises = promises;
        this.history = history;
    }

    /// Accepts a permit for the voters of `masterEpoch`. A grant that arrives after a later promise is refused.
    public Outcome grant(String setId, long masterEpoch, long limit, String durability) {
        Optional<Refused> refusal = config.refusalOf(setId).or(() -> promises.refusalToBegin(limit));
        if (refusal.isPresent()) {
            return refusal.get();
        }
        if (promises.promisedEpoch() != masterEpoch || history.epoch() != masterEpoch) {
            return new Refused("STALEEPOCH the permit is for epoch " + masterEpoch + "; promised "
                    + promises.promisedEpoch() + ", with data of epoch " + history.epoch());
        }
        long lowest = Math.max(masterEpoch + 1, limit());
        if (limit < lowest) {
            return new Refused("ERR limit: expected at least " + lowest + ", got " + limit);
        }
        if (!durability.equals(config.durability())) {
            return new Refused("ERR durability: expected '" + config.durability() + "', got '" + durability + "'");
        }
        return keep(new Permit(limit, durability, history.voters(), false));
    }

    /// Takes the permit that a peer passes on. The first one must come from a master: without a permit, a suspension is
    /// not saved, so this data node may have forgotten a pause.
    List<Effect> peerAnswered(HeartbeatAnswer peer) {
        boolean isOwnMaster =
                peer.isOfMaster() && peer.epoch() == history.epoch() && peer.epoch() == promises.promisedEpoch();
        return grantOf(peer)
                .filter(_ -> peer.isOfMaster() || latest.isPresent())
                .map(terms -> terms.voters().isEmpty() && isOwnMaster
                        ? new Ballot.Grant(terms.limit(), terms.durability(), history.voters())
                        : terms)
                .map(this::renew)
                .orElse(List.of());
    }

    /// Takes a later permit if it is for this voter's own group and durability. A suspension stays.
    List<Effect> renew(Ballot.Grant terms) {
        boolean isUsable = terms.limit() > Math.max(limit(), promises.promisedEpoch())
                && !promises.isTooFarAhead(terms.limit())
                && terms.durability().equals(config.durability())
                && history.voters().contains(promises.meta().nodeId());
        if (!isUsable) {
            return List.of();
        }
        var permit = new Permit(terms.limit(), terms.durability(), history.voters(), isSuspended);
        return permit.isFor(terms.voters()) ? keep(permit).effects() : List.of();
    }

    /// Returns empty if `peer` passes on no permit, or if either side knows that the set is paused.
    Optional<Ballot.Grant> grantOf(HeartbeatAnswer peer) {
        return peer.ballot().flatMap(Ballot::grant).filter(_ -> !isSuspended);
    }

    /// Stops voting until the operator's next grant.
    public Outcome suspend(String setId) {
        Optional<Refused> refusal = config.refusalOf(setId);
        if (refusal.isPresent()) {
            return refusal.get();
        }
        isSuspended = true;
        return latest.map(permit -> keep(permit.suspended())).orElseGet(() -> new Accepted(List.of()));
    }

    private Accepted keep(Permit permit) {
        latest = Optional.of(permit);
        isSuspended = permit.isSuspended();
        return new Accepted(List.of(new Effect.SavePermit(permit)));
    }

    /// Takes over the permit of an earlier process on the same disk.
    public void restore(Permit saved) {
        latest = Optional.of(saved.durability().equals(config.durability()) ? saved : saved.suspended());
        isSuspended = saved.isSuspended();
    }

    /// The last permit, even if it is revoked.
    public Optional<Permit> latest() {
        return latest;
    }

    /// The permit, even if it is suspended, until a promise has reached its limit.
    Optional<Permit> unrevoked() {
        return latest.filter(permit -> promises.promisedEpoch() < permit.limit());
    }

    private long limit() {
        return latest.map(Permit::limit).orElse(0L);
    }

    /// An operator whose status has lost the grant must not elect in an epoch that the voters may use. One that brings
    /// the same permit or a later one knows of it.
    Optional<Refused> refusalToFence(long epoch, Optional<Ballot.Grant> next) {
        if (next.filter(terms -> terms.limit() <= epoch).isPresent()) {
            return Optional.of(new Refused("ERR limit: expected more than " + epoch + ", got "
                    + next.get().limit()));
        }
        return next.map(terms -> terms.limit() < limit()).orElse(epoch <= limit())
                ? Optional.of(new Refused("STALEEPOCH epochs up to " + limit() + " are reserved for self-election"))
                : Optional.empty();
    }
}
