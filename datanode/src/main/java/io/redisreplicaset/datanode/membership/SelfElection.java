package io.redisreplicaset.datanode.membership;

import io.redisreplicaset.datanode.membership.Ballot.Stance;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Elects a master without the operator, among the voters of a [Permit]. It sends no requests: each voter shows its
/// [Ballot] in its heartbeat replies, and takes one [#step] after each reply that it receives.
///
/// ```
///            no serving master          a majority is willing,              a majority has voted,
///            for the delay              and none of it is ahead             and none of it is ahead
///   CONTENT ─────────────────► WILLING ───────────────────────► candidate ─────────────────────────► master
///      ▲                        │   │ a candidate that is not behind
///      └────────────────────────┘   └─────────────────────────► voter ──► follows the winner
///           a master serves
/// ```
///
/// Standing and voting are the promise of `FENCE`, and winning is `PROMOTE`. Only the last arrow matters for safety.
/// The others avoid needless promises, each of which deposes a master.
public final class SelfElection {
    /// How long a voter waits for a master, in detection timeouts. The operator decides within two, so it acts first.
    private static final double DELAY_TIMEOUTS = 2.5;
    /// Each failed round adds a detection timeout to the wait for the next one, up to this many.
    private static final int MAX_BACKOFF_TIMEOUTS = 15;
    private static final long NOT_YET = Long.MAX_VALUE;

    private final NodeState node;
    private final CoordinatorCommands commands;
    private final WriteStall stall;
    private final MasterStall masterStall;
    private final long timeoutNanos;
    private Conditions conditions = new Conditions(false, false, 0, false, 0, 0);
    private long lastStepNanos = PeerTable.NEVER;
    private long masterSeenNanos;
    /// How far this data node has received the replication stream, and when that last changed.
    private long receivedOffset;
    private long receivedNanos = PeerTable.NEVER;
    /// Since when this data node could have stood in the current round.
    private long supportedSinceNanos = NOT_YET;
    private int rounds;
    /// The last epoch that this data node promised to the operator.
    private long operatorsEpoch;

    /// What an election needs to know of the rest of the server.
    ///
    /// @param canChangeRole false during a script, the loading of a full sync, or a disk failure
    /// @param isInFullSync whether it is receiving or loading a full sync
    /// @param pendingBytes how much of the replication stream it has received but not applied, as of a large value
    /// @param isDiskFailing whether a disk error would make it reject writes as master
    /// @param priority `replica-priority`
    /// @param busyTimeoutMillis how long a master may run one command
    public record Conditions(
            boolean canChangeRole,
            boolean isInFullSync,
            long pendingBytes,
            boolean isDiskFailing,
            long priority,
            long busyTimeoutMillis) {}

    SelfElection(NodeState node, CoordinatorCommands commands) {
        this.node = node;
        this.commands = commands;
        this.stall = new WriteStall(node);
        this.masterStall = new MasterStall(stall.limitNanos());
        this.timeoutNanos = node.config.detectionTimeoutNanos();
    }

    /// Call after [NodeMembership#heartbeatAnswered], once its effects are executed.
    public List<Effect> step(HeartbeatAnswer received, Conditions current, long nowNanos) {
        conditions = current;
        // A data node that was frozen, busy or cut off from all peers knows nothing about the master of that time.
        boolean wasDeaf = lastStepNanos < nowNanos - timeoutNanos;
        lastStepNanos = nowNanos;
        stall.observe(current.isDiskFailing(), wasDeaf, nowNanos);
        observeStream(nowNanos);
        masterStall.observe(received, nowNanos);
        if (observeOperatorsElection() || wasDeaf || node.isMaster() || isServing(received)) {
            masterSeenNanos = nowNanos;
            supportedSinceNanos = NOT_YET;
            rounds = 0;
        }
        if (isNeededAsVoter(nowNanos)) {
            return node.resign(nowNanos);
        }
        if (!hasWaited()) {
            return List.of();
        }
        return node.permits
                .unrevoked()
                .flatMap(permit -> Elector.of(node.heartbeatAnswer(ballot(nowNanos)), permit)
                        .map(self -> decide(permit, self, nowNanos)))
                .orElse(List.of());
    }

    /// Returns true once for each election of the operator, which gets the whole delay to finish.
    private boolean observeOperatorsElection() {
        boolean isNew = node.promises.promisedEpoch() > operatorsEpoch && !node.promises.isPromisedToCandidate();
        if (isNew) {
            operatorsEpoch = node.promises.promisedEpoch();
        }
        return isNew;
    }

    private void observeStream(long nowNanos) {
        long offset = node.history.offset() + conditions.pendingBytes();
        if (offset != receivedOffset) {
            receivedOffset = offset;
            receivedNanos = nowNanos;
        }
    }

    /// Whether this stalled master completes a willing majority. It has the latest data, so that majority can elect it
    /// again, and then replicates from it directly.
    private boolean isNeededAsVoter(long nowNanos) {
        if (!stall.isStalled() || !conditions.canChangeRole() || conditions.isDiskFailing()) {
            return false;
        }
        return node.permits
                .unrevoked()
                .filter(permit -> !permit.isSuspended() && willingPeers(permit, nowNanos) + 1 >= permit.majority())
                .isPresent();
    }

    private long willingPeers(Permit permit, long nowNanos) {
        return electors(permit, nowNanos).stream().filter(Elector::isWilling).count();
    }

    private List<Elector> electors(Permit permit, long nowNanos) {
        return node.peers.answersSince(nowNanos - timeoutNanos).stream()
                .flatMap(answer -> Elector.of(answer, permit).stream())
                .toList();
    }

    private boolean hasWaited() {
        return lastStepNanos >= masterSeenNanos + (long) (DELAY_TIMEOUTS * timeoutNanos);
    }

    private boolean isServing(HeartbeatAnswer answer) {
        if (!answer.isOfMaster() || answer.epoch() < node.promises.promisedEpoch()) {
            return false;
        }
        return answer.isBusy()
                ? answer.busyMillis() < conditions.busyTimeoutMillis()
                : answer.ballot().map(ballot -> isWorthKeeping(answer, ballot)).orElse(true);
    }

    /// Whether `peer` is a stalled master that this data node would vote to replace, if it had a permit.
    boolean hasGivenUpOn(HeartbeatAnswer peer) {
        return peer.ballot()
                .filter(ballot -> ballot.stance() == Stance.STALLED && !isWorthKeeping(peer, ballot))
                .isPresent();
    }

    /// A stalled master may be waiting for this data node's full sync, which an election would only begin again. A
    /// data node with a failing disk would do no better than that master.
    private boolean isWorthKeeping(HeartbeatAnswer master, Ballot ballot) {
        if (ballot.stance() != Stance.STALLED) {
            return ballot.stance() == Stance.SERVING;
        }
        return conditions.isInFullSync() || conditions.isDiskFailing() || mustCatchUp(master, ballot);
    }

    /// In `Async`, an election would lose the acknowledged writes that this data node lacks. Under a permit there
    /// are none before the master's marker is committed. In every mode, a master is only slow while the writes that
    /// it stalled on are still arriving. Later writes do not count, because one of them is often in transit.
    private boolean mustCatchUp(HeartbeatAnswer master, Ballot ballot) {
        boolean mayHaveAsyncWrites = !node.config.holdsReplies() && master.committedEpoch() == master.epoch();
        long needed = mayHaveAsyncWrites ? master.offset() : masterStall.offsetOf(master);
        boolean isBehind = node.history.epoch() < ballot.historyEpoch() || node.history.offset() < needed;
        return isBehind && (mayHaveAsyncWrites || receivedNanos >= lastStepNanos - timeoutNanos);
    }

    Optional<Ballot> ballot(long nowNanos) {
        // A master that resumed because its disk refused the operator's promise must still show whether it serves.
        Optional<Permit> held = node.isMaster()
                ? node.permits.latest().filter(permit -> node.epoch() < permit.limit())
                : node.permits.unrevoked();
        if (held.isEmpty()) {
            // The operator may reach only the replicas, which report this stance.
            return node.isMaster() && stall.isStalled()
                    ? Optional.of(ballot(Stance.STALLED, Optional.empty()))
                    : Optional.empty();
        }
        boolean passesOn = (node.isMaster() || hasWaited()) && !hearsSuspendedPeer(nowNanos);
        return Optional.of(
                ballot(stance(held.get(), nowNanos), passesOn ? held.get().asGrant() : Optional.empty()));
    }

    private Ballot ballot(Stance stance, Optional<Ballot.Grant> grant) {
        return new Ballot(stance, node.history.epoch(), conditions.priority(), node.promises.candidate(), grant);
    }

    /// A pause may have reached a majority, but not the master.
    private boolean hearsSuspendedPeer(long nowNanos) {
        for (HeartbeatAnswer peer : node.peers.answersSince(nowNanos - timeoutNanos)) {
            if (peer.ballot()
                    .filter(ballot -> ballot.stance() == Stance.SUSPENDED)
                    .isPresent()) {
                return true;
            }
        }
        return false;
    }

    private Stance stance(Permit permit, long nowNanos) {
        if (node.isMaster()) {
            long contactNanos = node.peers.majorityContactNanos(permit.voters(), node.nodeId());
            if (contactNanos < nowNanos - timeoutNanos) {
                return Stance.ABSTAINING;
            }
            return stall.isStalled() ? Stance.STALLED : Stance.SERVING;
        }
        if (permit.isSuspended()) {
            return Stance.SUSPENDED;
        }
        boolean canVote = conditions.canChangeRole()
                && !node.promises.hasStopped()
                && node.history.isIntact()
                && permit.isFor(node.history.voters());
        if (!canVote) {
            return Stance.ABSTAINING;
        }
        return hasWaited() ? Stance.WILLING : Stance.CONTENT;
    }

    private List<Effect> decide(Permit permit, Elector self, long nowNanos) {
        if (node.promises.isPromiseUnwritten()) {
            return List.of();
        }
        List<Elector> others = electors(permit, nowNanos);
        long highest = node.peers.answersSince(nowNanos - timeoutNanos).stream()
                .mapToLong(HeartbeatAnswer::promisedEpoch)
                .reduce(ownEpoch(), Math::max);
        if (highest >= permit.limit()) {
            return List.of();
        }
        if (node.promises.isCandidateIn(highest)
                && hasMajority(permit, self, others, other -> other.hasVotedFor(self))) {
            return commands.becomeMaster(highest, node.history.writeQuorum(), permit.voters());
        }

        for (Elector other : others) {
            if (other.isCandidate() && other.promisedEpoch() > ownEpoch() && !self.isAheadOf(other)) {
                return vote(other.promisedEpoch(), other, nowNanos);
            }
        }
        return isDueToStand(permit, self, others, nowNanos) && highest + 1 < permit.limit()
                ? vote(highest + 1, self, nowNanos)
                : List.of();
    }

    /// A link may be in a later epoch than the promise, and a promise closes only the link of an earlier one.
    private long ownEpoch() {
        return Math.max(node.promises.promisedEpoch(), node.epoch());
    }

    /// The best voter stands at once. Each other waits its turn, in case the better ones reach no majority.
    private boolean isDueToStand(Permit permit, Elector self, List<Elector> others, long nowNanos) {
        if (!hasMajority(permit, self, others, Elector::isWilling)) {
            supportedSinceNanos = NOT_YET;
            return false;
        }
        supportedSinceNanos = Math.min(supportedSinceNanos, nowNanos);
        long better = others.stream().filter(other -> other.outranks(self)).count();
        return nowNanos - supportedSinceNanos >= (better + rounds) * timeoutNanos + jitterNanos();
    }

    /// Two voters that see different peers can take the same turn, and would then split the votes in every round.
    private long jitterNanos() {
        long seed = 31L * node.nodeId().hashCode() + ownEpoch();
        return rounds == 0 ? 0 : new SplittableRandom(seed).nextLong(timeoutNanos);
    }

    private static boolean hasMajority(Permit permit, Elector self, List<Elector> others, Predicate<Elector> supports) {
        Stream<Elector> supporters = others.stream().filter(supports).filter(other -> !other.isAheadOf(self));
        return Stream.concat(Stream.of(self), supporters)
                        .map(Elector::nodeId)
                        .distinct()
                        .count()
                >= permit.majority();
    }

    private List<Effect> vote(long epoch, Elector candidate, long nowNanos) {
        rounds = Math.min(rounds + 1, MAX_BACKOFF_TIMEOUTS);
        supportedSinceNanos = NOT_YET;
        List<Effect> effects =
                new ArrayList<>(commands.promise(epoch, PromiseStore.CANDIDATE + candidate.nodeId(), nowNanos));
        effects.add(new Effect.Voted(epoch, candidate.answer().name()));
        return effects;
    }
}
