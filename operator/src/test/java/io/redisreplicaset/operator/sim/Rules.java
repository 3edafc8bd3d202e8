package io.redisreplicaset.operator.sim;

import io.redisreplicaset.datanode.membership.HistoryMarker;
import io.redisreplicaset.datanode.membership.NodeMeta;
import io.redisreplicaset.datanode.membership.Role;
import io.redisreplicaset.operator.api.Durability;
import io.redisreplicaset.operator.api.FailoverStage;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.failover.FailoverStep;
import io.redisreplicaset.operator.topology.model.Attempt;
import io.redisreplicaset.operator.topology.model.DataLoss;
import io.redisreplicaset.operator.topology.model.SetRecord;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/// The invariants that are checked after every simulation step. `docs/development/failover-proof.md` explains
/// why each holds.
final class Rules {
    enum Rule {
        /// At most one process ever appends in an epoch, and two never accept writes in the same epoch.
        ONE_WRITER_PER_EPOCH,
        /// A disk's promised epoch never decreases, nor does an intact node's history epoch.
        NODE_EPOCHS_NEVER_DECREASE,
        PROMISE_IS_PERSISTED_BEFORE_REPLY,
        /// With quorum durability, every later master holds each write that was acknowledged or read from a master.
        NO_ACKNOWLEDGED_WRITE_IS_LOST,
        NO_EMPTY_FULL_SYNC_OVERWRITES_DATA,
        /// With volumes, a data node counts as a replacement only once its full sync is on disk.
        REPLACEMENT_NODE_HAS_SAVED_FULL_SYNC,
        /// With quorum durability, every later master holds each write that a delivered Pub/Sub message announced.
        NO_PUBLISHED_WRITE_IS_LOST,
        /// No client waits for a reply from a deposed master or keeps a connection from its time as master.
        NO_CLIENT_STAYS_ON_DEPOSED_MASTER,
        /// Two replication streams in the same epoch are identical up to the lower offset. `HistoryPosition`
        /// relies on this.
        SAME_EPOCH_SAME_REPLICATION_STREAM,
        /// A deposed master keeps executing writes for at most the isolation timeout.
        DEPOSED_MASTERS_STOP_IN_TIME,
        /// The epochs in the record never decrease.
        RECORDED_EPOCHS_NEVER_DECREASE,
        /// The record keeps the voters of its latest target, which may have committed writes with them.
        LATEST_VOTERS_STAY_RECORDED,
        /// In `Async`, a master lacks an acknowledged write only if the record reports a loss since then.
        EVERY_LOSS_IS_REPORTED,
        /// With volumes, planned operations and clean stops neither lose a write nor report a loss.
        CLEAN_STOPS_LOSE_NOTHING,
        /// A set is `Running` only if a master took writes within the time for which a status is trusted.
        RUNNING_MEANS_WRITABLE,
        /// After the faults a set recovers by itself if that is safe, and otherwise by the command in its status.
        THE_SET_RECOVERS
    }

    private final Sim sim;
    private final Set<Rule> ignored = EnumSet.noneOf(Rule.class);
    private final Map<Long, String> writerOf = new HashMap<>();
    private final Map<Long, Long> hashAt = new HashMap<>();
    /// The writes that clients have observed, by the invariant that protects them and by epoch.
    private final Map<Rule, TreeMap<Long, BitSet>> exposed = new EnumMap<>(Rule.class);
    private final TreeMap<Long, BitSet> heldByMasterOf = new TreeMap<>();
    private final Map<String, Long> promisedBy = new HashMap<>();
    private final Map<String, Long> intactHistoryOf = new HashMap<>();
    private final Depositions depositions;
    private final SavedCopies savedCopies = new SavedCopies();
    /// Whether the record was lost or restored, and has not named the latest master with committed voters since.
    private boolean isModeForgotten;

    private int answers;
    private int messages;
    private int promotions;
    private int promises;
    private final TreeMap<Long, BitSet> heldBySelfElected = new TreeMap<>();
    private final Set<Long> asyncEpochs = new HashSet<>();
    /// The writes that each disk held when it last promised an epoch, by node id.
    private final Map<String, BitSet> heldAtPromise = new HashMap<>();
    /// For each invariant, the epoch before which a write acknowledged from now on is covered by a reported loss.
    private final Map<Rule, Long> givenUpBefore = new EnumMap<>(Rule.class);

    private long writableAt;
    private Optional<Attempt> latestTarget = Optional.empty();

    Rules(Sim sim) {
        this.sim = sim;
        this.depositions = new Depositions(sim);
    }

    /// Disables an invariant, for scenarios that violate an intermediate one to show the effect on the end guarantees.
    void ignore(Rule rule) {
        ignored.add(rule);
    }

    int answers() {
        return answers;
    }

    int messages() {
        return messages;
    }

    int selfElections() {
        return heldBySelfElected.size();
    }

    /// The number of promises and promotions so far.
    int electionSteps() {
        return promises + promotions;
    }

    int promotions() {
        return promotions;
    }

    private void require(boolean holds, Rule rule, String what) {
        if (!holds && !ignored.contains(rule)) {
            throw new Violation(rule, what);
        }
    }

    /// Builds the message only on failure, for the checks that run after every event-loop iteration.
    private void require(boolean holds, Rule rule, Supplier<String> message) {
        if (!holds) {
            require(false, rule, message.get());
        }
    }

    // ------------------------------------------------------------------ replication streams

    void wrote(NodeProcess node) {
        Entry end = node.data().end();
        isOnlyWriter(node, end.epoch());
        sameBytes(node);
        if (end.content() instanceof Entry.Content.Write) {
            require(
                    depositions.mayStillWrite(end.epoch()),
                    Rule.DEPOSED_MASTERS_STOP_IN_TIME,
                    node.name() + " executes a write in epoch " + end.epoch()
                            + ", long after a majority promised more");
        }
    }

    void promoted(NodeProcess node, long epoch) {
        promotions++;
        isOnlyWriter(node, epoch);
        sameBytes(node);
        depositions.began(epoch, node.data().end().marker().orElseThrow().voters());
        BitSet held = node.data().end().writes();
        if (!sim.durabilityOf(node.pod()).waitsForQuorum()) {
            asyncEpochs.add(epoch);
        }
        if (node.membership().isSelfElected()) {
            heldBySelfElected.put(epoch, held);
            if (asyncEpochs.contains(epoch)) {
                // Its loss can be reported only later: it is checked when the record names it or a later master begins.
                if (epoch > sim.store().record().permitLimit()) {
                    recordIsLost();
                }
                return;
            }
        }
        holdsAllExposed(node.name(), epoch, held);
    }

    void recordIsReplaced() {
        isModeForgotten = true;
    }

    /// A lost record takes its reports with it, also those that it still owed for self-elected `Async` masters.
    void recordIsLost() {
        recordIsReplaced();
        heldBySelfElected.forEach((epoch, held) -> {
            if (asyncEpochs.contains(epoch)) {
                giveUp(Rule.EVERY_LOSS_IS_REPORTED, epoch, held);
            }
        });
    }

    /// Excuses the writes before `epoch` that its master lacks. Those that it holds stay protected.
    private void giveUp(Rule rule, long epoch, BitSet held) {
        givenUpBefore.merge(rule, epoch, Math::max);
        exposed.getOrDefault(rule, new TreeMap<>()).headMap(epoch).values().forEach(writes -> writes.and(held));
    }

    private void holdsAllExposed(String master, long epoch, BitSet held) {
        heldByMasterOf.put(epoch, held);
        exposed.forEach((rule, byEpoch) -> byEpoch.headMap(epoch).forEach((before, answered) -> {
            BitSet missing = (BitSet) answered.clone();
            missing.andNot(held);
            require(
                    missing.isEmpty(),
                    rule,
                    master + ", master of epoch " + epoch + ", lacks " + missing + " of epoch " + before);
        }));
    }

    void applied(NodeProcess node) {
        sameBytes(node);
    }

    /// Checks a partial sync: the replica's and the upstream's streams must be identical up to the replica's offset.
    void resumed(NodeProcess node, Entry theirs) {
        require(
                theirs.hash() == node.data().end().hash(),
                Rule.SAME_EPOCH_SAME_REPLICATION_STREAM,
                node.name() + " at " + node.data().end() + " resumes from " + theirs + ", which is other data");
    }

    Entry entryEndingAt(NodeProcess node, long offset) {
        return node.data()
                .end()
                .endingAt(offset)
                .orElseThrow(() -> new Violation(
                        Rule.SAME_EPOCH_SAME_REPLICATION_STREAM,
                        node.name() + " is to go on from the middle of a command"));
    }

    void swapping(NodeProcess node, Entry snapshot) {
        savedCopies.received(node, snapshot);
        Entry own = node.data().end();
        boolean beganLater = snapshot.marker().isEmpty() || snapshot.rootEpoch() > own.rootEpoch();
        require(
                own.isEmpty() || !beganLater,
                Rule.NO_EMPTY_FULL_SYNC_OVERWRITES_DATA,
                node.name() + " gives " + own + " for " + snapshot);
    }

    private void isOnlyWriter(NodeProcess node, long epoch) {
        String writer = writerOf.computeIfAbsent(epoch, _ -> node.runId());
        require(
                writer.equals(node.runId()),
                Rule.ONE_WRITER_PER_EPOCH,
                node.name() + " is the second to write in epoch " + epoch);
    }

    private void sameBytes(NodeProcess node) {
        Entry end = node.data().end();
        long known = hashAt.computeIfAbsent(end.epoch() << 40 | end.endOffset(), _ -> end.hash());
        require(
                known == end.hash(),
                Rule.SAME_EPOCH_SAME_REPLICATION_STREAM,
                node.name() + " at " + end + " holds what nobody else there held");
    }

    // ------------------------------------------------------------------ replies

    /// Records that a client's write was acknowledged.
    ///
    /// @param epoch the epoch in which the reply was sent
    void answered(int write, long epoch, String node) {
        answers++;
        mustStay(
                asyncEpochs.contains(epoch) ? Rule.EVERY_LOSS_IS_REPORTED : Rule.NO_ACKNOWLEDGED_WRITE_IS_LOST,
                write,
                epoch,
                node);
    }

    /// Records that a client read this write from a master.
    void shown(int write, long epoch, String node) {
        if (!asyncEpochs.contains(epoch) && write > 0) {
            mustStay(Rule.NO_ACKNOWLEDGED_WRITE_IS_LOST, write, epoch, node);
        }
    }

    /// A subscriber received the keyspace event of a write.
    void delivered(int write, long epoch, String node) {
        messages++;
        if (!sim.hasUsedAsync()) {
            mustStay(Rule.NO_PUBLISHED_WRITE_IS_LOST, write, epoch, node);
        }
    }

    private void mustStay(Rule rule, int write, long epoch, String node) {
        if (epoch < givenUpBefore.getOrDefault(rule, 0L)) {
            return;
        }
        exposed.computeIfAbsent(rule, _ -> new TreeMap<>())
                .computeIfAbsent(epoch, _ -> new BitSet())
                .set(write);
        heldByMasterOf
                .tailMap(epoch, false)
                .forEach((later, held) -> require(
                        held.get(write),
                        rule,
                        node + " answers for write " + write + " of epoch " + epoch + ", which the master of epoch "
                                + later + " does not hold"));
    }

    // ------------------------------------------------------------------ nodes

    void persisted(NodeProcess node) {
        NodeMeta meta = node.pod().disk().meta().orElseThrow();
        long before = promisedBy.getOrDefault(meta.nodeId(), 0L);
        require(
                meta.promisedEpoch() >= before,
                Rule.NODE_EPOCHS_NEVER_DECREASE,
                node.name() + " had promised " + before + " and writes " + meta.promisedEpoch());
        if (meta.promisedEpoch() > before) {
            promises++;
            heldAtPromise.put(meta.nodeId(), node.data().end().writes());
            node.addTrace("promised", "epoch", meta.promisedEpoch(), "to", meta.promisedTo());
        }
        promisedBy.put(meta.nodeId(), meta.promisedEpoch());
        depositions.promised(meta.nodeId(), meta.promisedEpoch());
    }

    void promiseReported(NodeProcess node, long promisedEpoch) {
        require(
                promisedEpoch <= node.pod().disk().promisedEpoch(),
                Rule.PROMISE_IS_PERSISTED_BEFORE_REPLY,
                node.name() + " tells of epoch " + promisedEpoch + ", on disk is "
                        + node.pod().disk().promisedEpoch());
    }

    void afterIteration(NodeProcess node) {
        Role role = node.membership().role();
        if (role == Role.MASTER) {
            isOnlyOpenOne(node);
            if (node.now() < node.membership().writesOpenUntilNanos()
                    || node.membership().status(node.now()).paused()) {
                writableAt = sim.time().now();
            }
        }
        historyGoesForward(node);
        require(
                !sim.settings().persistent() || !savedCopies.countsTooEarly(node),
                Rule.REPLACEMENT_NODE_HAS_SAVED_FULL_SYNC,
                () -> node.name() + " counts as a replacement, and its full sync is not on disk");
        // Clients of a stopped node may wait, because its exit will disconnect them.
        boolean mayWait = role == Role.MASTER || node.membership().readsAreParked() || node.hasStopped();
        require(
                mayWait || !node.clients().hasWaiting(),
                Rule.NO_CLIENT_STAYS_ON_DEPOSED_MASTER,
                () -> node.name() + " is " + role + " and has clients that wait for it");
        require(
                role != Role.REPLICA || !node.clients().hasMastersClients(),
                Rule.NO_CLIENT_STAYS_ON_DEPOSED_MASTER,
                () -> node.name() + " follows another, and a client is still connected that it served as master");
    }

    private void isOnlyOpenOne(NodeProcess node) {
        if (node.now() >= node.membership().writesOpenUntilNanos()) {
            return;
        }
        long epoch = node.data().end().epoch();
        for (NodeProcess other : sim.cluster().processes()) {
            boolean isOpenToo = !other.equals(node)
                    && other.now() < other.membership().writesOpenUntilNanos()
                    && other.data().end().epoch() == epoch;
            require(
                    !isOpenToo,
                    Rule.ONE_WRITER_PER_EPOCH,
                    () -> node.name() + " and " + other.name() + " take writes in epoch " + epoch);
        }
    }

    private void historyGoesForward(NodeProcess node) {
        String disk = node.membership().nodeId();
        long epoch = node.membership().marker().map(HistoryMarker::epoch).orElse(0L);
        if (sim.settings().waitsForDisk()) {
            // Data that is only in memory was not acknowledged and may be lost.
            epoch = node.log().storedEpoch();
        }
        long before = intactHistoryOf.getOrDefault(disk, 0L);
        if (epoch == before
                || epoch < 0
                || !node.membership().status(node.now()).intact()) {
            return;
        }
        require(
                epoch > before,
                Rule.NODE_EPOCHS_NEVER_DECREASE,
                node.name() + " is intact and was in epoch " + before + ", now " + epoch);
        // Until its disk stops claiming a clean shutdown, a data node acknowledges nothing and may return to that
        // state.
        if (node.pod().disk().meta().flatMap(NodeMeta::cleanShutdown).isEmpty()) {
            intactHistoryOf.put(disk, epoch);
        }
    }

    // ------------------------------------------------------------------ the record

    void decided(FailoverStep step) {
        long millis = (sim.time().now() - writableAt) / VirtualTime.MS;
        require(
                step.phase() != Phase.RUNNING || millis <= sim.settings().detectionMillis(),
                Rule.RUNNING_MEANS_WRITABLE,
                "the set is Running, and no master takes writes");
    }

    private void keepsLatestVoters(SetRecord record) {
        latestTarget = record.attempt()
                .filter(open -> open.stage() == FailoverStage.PROMOTING)
                .or(() -> latestTarget)
                .filter(open -> open.epoch() == record.targetedEpoch()
                        || (record.hasOpenPermit() && open.epoch() < record.permitLimit()));
        latestTarget
                .flatMap(Attempt::votersToBe)
                .ifPresent(voters -> require(
                        record.groups().stream().anyMatch(voters::isSameAs),
                        Rule.LATEST_VOTERS_STAY_RECORDED,
                        "the record drops the voters of its latest target, " + voters));
    }

    void recorded(SetRecord before, SetRecord after) {
        keepsLatestVoters(after);
        require(
                after.epoch() >= before.epoch() && after.targetedEpoch() >= before.targetedEpoch(),
                Rule.RECORDED_EPOCHS_NEVER_DECREASE,
                "epoch " + before.epoch() + " (target " + before.targetedEpoch() + ") is replaced by epoch "
                        + after.epoch() + " (target " + after.targetedEpoch() + ")");
        if (!after.lastDataLoss().equals(before.lastDataLoss())) {
            reported(after.lastDataLoss().orElseThrow(), before, after);
        }
        isModeForgotten &= after.unfinished().isPresent()
                || writerOf.keySet().stream().anyMatch(epoch -> epoch > after.masterEpoch());
        Optional.ofNullable(heldBySelfElected.get(after.masterEpoch()))
                .ifPresent(held -> holdsAllExposed("the adopted node", after.masterEpoch(), held));
    }

    /// The report of an `Async` master's last writes excuses no write that was acknowledged in a quorum mode.
    private void reported(DataLoss loss, SetRecord before, SetRecord after) {
        require(
                isAllowed(loss, before),
                Rule.NO_ACKNOWLEDGED_WRITE_IS_LOST,
                "the set goes on without data that a voter holds");
        BitSet held = after.attempt()
                .flatMap(Attempt::target)
                .map(winner -> heldAtPromise.get(winner.nodeId()))
                .orElseGet(() -> heldBySelfElected.get(loss.epoch()));
        giveUp(Rule.EVERY_LOSS_IS_REPORTED, loss.epoch(), held);
        if (loss.replicatedLossEpoch() == loss.epoch()) {
            giveUp(Rule.NO_ACKNOWLEDGED_WRITE_IS_LOST, loss.epoch(), held);
            giveUp(Rule.NO_PUBLISHED_WRITE_IS_LOST, loss.epoch(), held);
        }
    }

    /// In the quorum modes a loss takes an approval that the report names, or the loss of every disk; under a permit,
    /// of a majority of them. Without the record, a coordinator cannot rule out an `Async` master.
    private boolean isAllowed(DataLoss loss, SetRecord record) {
        long disks = sim.cluster().pods().stream()
                .filter(pod -> record.isVoter(pod.disk().nodeId()))
                .count();
        boolean hasNoDisk =
                disks == 0 || (record.hasOpenPermit() && disks < record.config().electionQuorum());
        boolean isAsyncRule =
                record.durability().filter(Durability::waitsForQuorum).isEmpty();
        return (loss.isApproved() && sim.intent().allowDataLoss().isPresent())
                || (loss.how().startsWith("acceptDataLossAfterSeconds")
                        && sim.intent().acceptDataLossAfter().isPresent())
                || hasNoDisk
                || (isModeForgotten && loss.replicatedLossEpoch() != loss.epoch())
                || (sim.hasUsedAsync() && (isAsyncRule || loss.replicatedLossEpoch() != loss.epoch()));
    }
}
