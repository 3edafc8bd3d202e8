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

    /// Takes the permit that the master passes on, as if the operator's `PERMIT` had arrived late.
    List<Effect> masterAnswered(HeartbeatAnswer master) {
        return grantOf(master)
                .filter(terms -> terms.limit() > limit()
                        && history.voters().contains(promises.meta().nodeId()))
                .map(terms -> grant(config.setId(), master.epoch(), terms.limit(), terms.durability()))
                .map(outcome -> outcome instanceof Accepted(List<Effect> effects) ? effects : List.<Effect>of())
                .orElse(List.of());
    }

    /// Returns empty if `master` has no permit, or if either side knows that the set is paused.
    Optional<Ballot.Grant> grantOf(HeartbeatAnswer master) {
        return master.ballot().flatMap(Ballot::grant).filter(_ -> !isSuspended);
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

    private Outcome keep(Permit permit) {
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

    /// An operator whose status has lost the grant must not elect in an epoch that the voters may use.
    Optional<Refused> refusalToFence(long epoch) {
        return epoch <= limit()
                ? Optional.of(new Refused("STALEEPOCH epochs up to " + limit() + " are reserved for self-election"))
                : Optional.empty();
    }
}
