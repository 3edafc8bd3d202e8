package io.redisreplicaset.operator.topology.plan;

import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.DataTypes;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.ObservedNode;
import io.redisreplicaset.operator.topology.model.RestartLimits;
import io.redisreplicaset.operator.topology.model.StopFacts;
import io.redisreplicaset.operator.topology.model.TrialSave;
import io.redisreplicaset.operator.topology.model.VoterGroup;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The check before every planned stop: the data must still be there afterwards, and fit the next pod.
///
/// | stop | afterwards the data is in |
/// |---|---|
/// | [#ofUpdate] | the memory of a master that is not mismatched |
/// | [#ofSurplus] | a remaining data node that is not mismatched, and one with a working volume |
/// | [#ofBroken] | the master's memory, or the data node's own volume |
/// | [#ofAll] | the volumes of the master and of a majority |
///
/// A data node exits even if its last save fails, and it reports a disk error only after a write has failed. So the
/// last copy in memory is given up only after a [TrialSave].
public final class StopCheck {
    private static final long MIB = 1 << 20;

    /// A data node can load data that exceeds its largest `maxmemory` by 1/16 of its memory limit.
    private static final int OVERSHOOT_DIVISOR = 16;

    private static final Duration TRIAL_VALIDITY = Duration.ofSeconds(30);
    private static final Duration TRIAL_RETRY = Duration.ofSeconds(5);

    /// Both times grow by this multiple of the slowest save. The trials of a majority then overlap, and a halted
    /// change does not keep a disk busy.
    private static final int SAVE_TIMES = 4;

    /// Why a stop is not safe yet.
    ///
    /// @param needsUser whether waiting alone does not help
    /// @param trials the actions that start or schedule trial saves
    public record Objection(String why, boolean needsUser, List<Action> trials) {
        /// Returns the actions to execute instead of the stop.
        ///
        /// @param change its name in the status, such as "hibernation"
        public List<Action> defer(String change) {
            List<Action> actions = new ArrayList<>(trials);
            actions.add(new Action.DeferStop(change + " waits: " + why, needsUser));
            return actions;
        }
    }

    private final ClusterView view;
    private final RestartLimits limits;
    private final StopFacts facts;

    public StopCheck(ClusterView view) {
        this.view = view;
        this.limits = view.intent().maintenance().restartLimits();
        this.facts = view.observed().stopFacts();
    }

    /// Checks the replacement of a replica, or the switchover that makes the master one.
    Optional<Objection> ofUpdate() {
        return memoryShortage()
                .or(this::volumeShortage)
                .or(this::downgrade)
                .or(this::mismatchedMaster)
                .map(StopCheck::halt);
    }

    /// Present if the master's next pod could not load its keys. An image of unknown release has to be tried on a
    /// replica.
    private Optional<String> downgrade() {
        return view.servingMaster()
                .filter(_ -> facts.losingTypes().stream().anyMatch(view.record()::isMaster))
                .flatMap(master -> master.replication().types().heldBeyond(DataTypes.NONE))
                .map(keys -> "the new image is of a release that cannot hold the set's " + keys
                        + ". Return to the present image, or delete those keys");
    }

    private Optional<String> mismatchedMaster() {
        return view.record()
                .master()
                .map(master -> master.node().name())
                .filter(view.intent()::isMismatched)
                .map(master -> "the master " + master + " is mismatched, and a replaced replica would copy its data."
                        + " Follow the condition DataMismatch");
    }

    /// Checks the replacement of a data node that cannot serve.
    Optional<Objection> ofBroken(ObservedNode node) {
        return view.servingMaster().isPresent()
                ? memoryShortage().map(StopCheck::halt)
                : lostData(node)
                        .filter(_ -> node.address().isPresent() && !CanaryStart.isNew(view))
                        .map(StopCheck::halt);
    }

    /// Checks the removal of the data nodes that are scaled away.
    Optional<Objection> ofSurplus() {
        if (view.intent().wantsOnlyMismatched()) {
            return Optional.of(halt("only mismatched data nodes would remain. Raise spec.replicas again, and follow"
                    + " the condition DataMismatch"));
        }
        List<ObservedNode> remaining =
                view.wantedNodes().stream().filter(this::holdsData).toList();
        List<String> faults =
                remaining.stream().flatMap(node -> volumeFault(node).stream()).toList();
        return view.intent().isCache() || faults.size() < remaining.size()
                ? Optional.empty()
                : faults.stream().findFirst().map(StopCheck::halt);
    }

    /// Checks a stop of the serving master without a successor: hibernation, or the restart of a set of one.
    public Optional<Objection> ofAll(ObservedNode master) {
        if (!view.intent().persistent()) {
            return Optional.of(
                    halt(master.name() + " is the only node and has no persistent disk: replacing it would lose its"
                            + " data. Raise spec.replicas to 2 until the update has finished"));
        }
        Optional<String> misfit = memoryShortage().or(this::downgrade).filter(_ -> !view.hasDesiredPod(master));
        if (misfit.isPresent()) {
            return misfit.map(StopCheck::halt);
        }
        List<ObservedNode> replicas =
                voters().filter(node -> !node.equals(master) && holdsData(node)).toList();
        Optional<Objection> ofMaster = ofSave(master);
        List<Objection> ofReplicas =
                replicas.stream().flatMap(node -> ofSave(node).stream()).toList();
        int spare = Math.max(0, 1 + replicas.size() - view.record().config().majority());
        List<Action> trials = Stream.concat(ofMaster.stream(), ofReplicas.stream())
                .flatMap(objection -> objection.trials().stream())
                .toList();
        // The user is needed only if the replicas that are still saving could not complete a majority.
        Optional<Objection> ofMajority = ofReplicas.stream()
                .sorted(Comparator.comparing(objection -> !objection.needsUser()))
                .skip(spare)
                .findFirst();
        return Stream.concat(ofMaster.stream(), ofMajority.stream())
                .max(Comparator.comparing(Objection::needsUser))
                .map(decisive -> new Objection(decisive.why(), decisive.needsUser(), trials));
    }

    /// Checks the stop of the replicas after the master's. Its pod may have been deleted by something else, without
    /// [#ofAll].
    public Optional<Objection> ofRest() {
        VoterGroup config = view.record().config();
        return voters().filter(node -> !node.deleting())
                .flatMap(node -> lostData(node).or(() -> volumeFault(node)).stream())
                .skip(Math.max(0, config.size() - config.majority()))
                .findFirst()
                .map(StopCheck::halt);
    }

    private Stream<ObservedNode> voters() {
        return view.record().config().voters().stream().flatMap(voter -> view.observed().disk(voter).stream());
    }

    private boolean holdsData(ObservedNode node) {
        return view.fresh(node)
                .filter(status -> view.record().isMaster(node.name()) || view.isSynced(status))
                .isPresent();
    }

    /// Checks that the data node's next pod will load what it saves. A failing disk gets trials too, because only a
    /// successful save clears its error.
    private Optional<Objection> ofSave(ObservedNode node) {
        Optional<String> lost = lostData(node);
        if (lost.isPresent()) {
            return lost.map(StopCheck::halt);
        }
        String runId = view.fresh(node).orElseThrow().runId();
        Optional<TrialSave> trial = Optional.ofNullable(facts.trialSaves().get(node.name()))
                .filter(last -> last.runId().equals(runId));
        Optional<String> fault = volumeFault(node).or(() -> trial.flatMap(last -> trialFault(node, last)));
        Optional<String> error = trial.map(TrialSave::error).filter(text -> !text.isEmpty());
        boolean isSound = fault.isEmpty() && error.isEmpty();
        Optional<Instant> nextTrial = trial.map(last -> last.endedAt()
                        .plus(isSound ? TRIAL_VALIDITY : TRIAL_RETRY)
                        .plus(slowestSave().multipliedBy(SAVE_TIMES)))
                .filter(view.now()::isBefore);
        if (isSound && nextTrial.isPresent()) {
            return Optional.empty();
        }
        String progress = "the trial save of " + node.name()
                + error.map(text -> " is retried: " + text).orElse(" is running");
        Action next = nextTrial
                .<Action>map(at -> new Action.WaitUntil(at, "waiting to repeat a trial save"))
                .orElse(new Action.TrySave(node.name(), runId));
        return Optional.of(new Objection(fault.orElse(progress), fault.isPresent(), List.of(next)));
    }

    private Duration slowestSave() {
        return facts.trialSaves().values().stream()
                .map(TrialSave::took)
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }

    private Optional<String> trialFault(ObservedNode node, TrialSave trial) {
        if (trial.error().equals(TrialSave.WRITE_FAILED)) {
            return Optional.of(node.name() + " cannot save: see its log. If its disk is full, grow the volume");
        }
        if (trial.highestDatabase() >= limits.databases()) {
            return Optional.of(node.name() + " has keys in database " + trial.highestDatabase() + ", which its next pod"
                    + " could not load. Raise databases in spec.config to " + (trial.highestDatabase() + 1)
                    + ", or move those keys");
        }
        if (trial.took().compareTo(limits.gracePeriod()) >= 0) {
            return Optional.of(
                    node.name() + " needs " + trial.took().toSeconds() + " s to save, but would be killed after "
                            + limits.gracePeriod().toSeconds() + " s. Raise spec.terminationGracePeriodSeconds");
        }
        return Optional.empty();
    }

    private Optional<String> volumeFault(ObservedNode node) {
        return lostVolume(node)
                .or(() -> view.fresh(node)
                        .filter(status -> !status.hasHealthyDisk())
                        .map(status -> "the disk is failing on " + node.name() + ": "
                                + status.disk().error() + ". Repair it, or raise spec.persistence.size if it is full"));
    }

    /// Present if the data node's next pod would not find what this one has saved.
    private Optional<String> lostData(ObservedNode node) {
        return view.changes().addingVolume().contains(node.name())
                ? Optional.of(node.name() + " has no volume yet. It gets one in a rolling update, which needs a master"
                        + " and spec.hibernated false. To give up its data instead, delete the pod")
                : lostVolume(node);
    }

    private Optional<String> lostVolume(ObservedNode node) {
        return facts.losingVolume().contains(node.name())
                ? Optional.of("the PVC of " + node.name() + " is being deleted or replaced. Delete that pod once"
                        + " another data node or a backup has the data")
                : Optional.empty();
    }

    /// Present if the next pod has less memory than the master, and could not load the data, or would evict keys or
    /// refuse writes. The message omits `used_memory`, so that it does not change with every write.
    private Optional<String> memoryShortage() {
        return limits.memory()
                .filter(next -> view.servingMaster()
                        .filter(master -> !fits(master.memory(), next))
                        .isPresent())
                .map(next -> "the new memory limit of " + next.limitMib() + "Mi holds " + next.maxDataMib()
                        + " MiB, which is less than the master's used_memory. Raise spec.resources.limits.memory,"
                        + " delete keys, or let a cache evict them by setting maxmemory to " + next.maxDataMib()
                        + "mb");
    }

    /// Present if a new volume could not take the master's snapshots. `used_memory` stands for their size.
    private Optional<String> volumeShortage() {
        return view.changes()
                .smallerVolume()
                .filter(next -> view.servingMaster()
                        .filter(master -> master.memory().usedBytes() > next.maxDataBytes())
                        .isPresent())
                .map(next -> "a volume of " + next.size() + " can save " + next.maxDataBytes() / MIB
                        + " MiB of data, which is less than the master's used_memory. Raise spec.persistence.size,"
                        + " or delete keys");
    }

    private static boolean fits(NodeStatus.Memory present, RestartLimits.Memory next) {
        long limitMib =
                present.budget().map(budget -> budget.limitBytes() / MIB).orElse(0L);
        if (limitMib > 0 && limitMib <= next.limitMib()) {
            return true;
        }
        // A full cache hovers around its maxmemory. If that stays the same, the data only has to load.
        boolean keepsMaxMemory = present.maxBytes() / MIB <= next.maxDataMib();
        return present.usedBytes() / MIB
                <= next.maxDataMib() + (keepsMaxMemory ? next.limitMib() / OVERSHOOT_DIVISOR : 0);
    }

    private static Objection halt(String why) {
        return new Objection(why, true, List.of());
    }
}
