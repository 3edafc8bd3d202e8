package io.redisreplicaset.operator.sim.engine;

import static io.redisreplicaset.operator.sim.engine.Timeline.MS;
import static io.redisreplicaset.operator.sim.engine.Timeline.SECOND;

import io.redisreplicaset.operator.api.SourceState;
import io.redisreplicaset.operator.source.DesiredSource;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// One run of two or three sets, in which a user takes random steps of the standby guide during [SetsFaults]. The
/// first set is archived in all its roles.
final class SetsSim {
    private static final int ROUNDS = 4;
    /// Longer than a cut-over waits for a degraded set before it fails.
    private static final long DEGRADED_NANOS = 62 * SECOND;

    private final World world;
    private final Timeline time;
    private final List<SimCluster> all;
    private final SetsChecks checks;
    private final SetsFaults faults;
    private SimCluster primary;

    private SetsSim(World world) {
        this.world = world;
        this.time = world.time();
        this.all = IntStream.range(0, time.oneIn(3) ? 2 : 3)
                .mapToObj(number -> new SimCluster(world, number))
                .toList();
        this.checks = new SetsChecks(world);
        this.faults = new SetsFaults(world, checks);
        this.primary = all.getFirst();
    }

    /// Runs a seed, and throws an error with the end of its trace if a check fails.
    ///
    /// @param directory receives the volumes, which are emptied at the end
    static Trace run(long seed, Path directory) throws IOException {
        Timeline time = new Timeline(seed);
        SetsSim sim = new SetsSim(World.of(time, Scenario.ofSeveralSets(seed, time), directory));
        return sim.world.run(seed, sim.all, sim::run);
    }

    private void run() {
        primary.startOperator();
        checks.awaitHealthy(primary);
        checks.add(primary);
        ArchiveChecks archive = new ArchiveChecks(world, primary, checks);
        all.stream().skip(1).forEach(this::join);
        for (int round = 0; round < ROUNDS; round++) {
            switch (time.random().nextInt(6)) {
                case 0, 1 -> faults.strike(anyTarget());
                case 2 -> cutOverWhileDegraded();
                default -> cutOver();
            }
            primary = checks.awaitPrimary();
            if (round == ROUNDS - 1 || !time.oneIn(3)) {
                reunite();
            }
            checks.awaitConvergence(primary, standbysOf(primary));
            archive.noteShownTimes();
        }
        archive.restoreShownTimes();
        loseOtherSet();
    }

    /// A standby or a set that has yielded must stay read-only without its data. This comes last, because it takes
    /// that set's standbys and archive with it.
    private void loseOtherSet() {
        if (time.oneIn(2)) {
            cutOver();
            primary = checks.awaitPrimary();
        }
        List<SimCluster> others =
                all.stream().filter(set -> !set.equals(primary)).toList();
        others.forEach(set -> set.source().expectDivergence());
        faults.loseAllData(time.anyOf(others));
        primary = checks.awaitPrimary();
        checks.awaitConvergence(primary, List.of());
    }

    /// A new set follows the primary, or sometimes a standby.
    private void join(SimCluster set) {
        set.source().name(time.oneIn(4) ? time.anyOf(checks.sets()) : primary);
        set.startOperator();
        if (time.oneIn(3)) {
            time.runFor(time.between(0, 4 * SECOND));
            faults.strike(primary);
        }
        checks.awaitFollowing(set);
        checks.add(set);
    }

    private SimCluster anyTarget() {
        return time.oneIn(2) ? primary : time.anyOf(all);
    }

    /// The sets that neither are the primary nor wait for a failback. Their source may have yielded.
    private List<SimCluster> followers() {
        return all.stream()
                .filter(set -> !set.equals(primary) && !set.source().is(SourceState.YIELDED))
                .toList();
    }

    private List<SimCluster> standbysOf(SimCluster source) {
        return followers().stream()
                .filter(set -> set.source().names(source))
                .flatMap(set -> Stream.concat(Stream.of(set), standbysOf(set).stream()))
                .toList();
    }

    /// Requests a safe cut-over, which may meet faults, a cancellation, and the cut-over of a second standby.
    private void cutOver() {
        List<SimCluster> followers = followers();
        if (followers.isEmpty()) {
            return;
        }
        SimCluster set = time.anyOf(followers);
        boolean isAlone = followers.size() == 1 || !time.oneIn(3);
        long start = time.between(0, 2 * SECOND);
        for (SimCluster each : isAlone ? List.of(set) : followers) {
            time.after(start + time.between(0, 300 * MS), each.source()::requestCutover);
        }
        world.trace().count("competing cut-overs", isAlone ? 0 : 1);
        boolean isCancelled = time.oneIn(4);
        if (isCancelled) {
            time.after(start + time.between(300 * MS, 600 * MS), () -> cancel(set));
        }
        if (time.oneIn(2)) {
            faults.strike(time.oneIn(2) ? set : anyTarget());
        }
        time.runFor(3 * SECOND);
        checks.awaitAnswers();
        List<SimCluster> writable = checks.writable();
        boolean isUndone = writable.isEmpty() ? isCancelled : writable.equals(List.of(primary));
        if (isUndone && set.source().names(primary)) {
            repeatWithoutFaults(set);
        }
    }

    private void cancel(SimCluster set) {
        if (set.source().remove(DesiredSource.CUTOVER)) {
            world.trace().add(set.name(), "cancelled cut-over", "the annotation is removed");
        }
    }

    /// A cut-over that has failed or was cancelled must succeed when it is repeated, even if its source has yielded.
    private void repeatWithoutFaults(SimCluster set) {
        set.source().requestCutover();
        checks.awaitAnswers();
        if (!checks.awaitPrimary().equals(set)) {
            throw new AssertionError("the cut-over to " + set.name() + " has failed without a fault");
        }
    }

    /// A cut-over that cannot finish must leave the primary open.
    private void cutOverWhileDegraded() {
        List<SimCluster> standbys = standbysOf(primary);
        if (standbys.isEmpty()) {
            return;
        }
        SimCluster set = time.anyOf(standbys);
        SimCluster degraded = time.oneIn(3) ? set : primary;
        faults.holdDownReplica(degraded);
        set.source().requestCutover();
        time.runFor(DEGRADED_NANOS);
        checks.awaitWrite();
        world.trace().add("checks", "write after a degraded cut-over", "acknowledged");
        faults.heal(degraded);
        checks.awaitAnswers();
    }

    /// Points the sets that a cut-over has left behind at the primary. The one that yielded to it needs no approval,
    /// and its own standby may go on following it.
    private void reunite() {
        for (SimCluster set : followers()) {
            if (!set.source().names(primary) && (time.oneIn(2) || !mayFollowThroughPredecessor(set))) {
                replace(set);
            }
        }
        for (SimCluster set : all) {
            if (set.source().is(SourceState.YIELDED) && primary.source().names(set)) {
                failBack(set);
            } else if (set.source().is(SourceState.YIELDED)) {
                replace(set);
            }
        }
    }

    /// After a rolling update the successor has another replication ID and no backlog, so a full sync is needed.
    private void failBack(SimCluster set) {
        if (time.oneIn(3)) {
            faults.rollingUpdate(primary);
        }
        world.trace().count("failback", 1);
        set.source().name(primary);
        checks.awaitFollowing(set);
    }

    private boolean mayFollowThroughPredecessor(SimCluster set) {
        return all.stream()
                .anyMatch(
                        source -> set.source().names(source) && primary.source().names(source));
    }

    /// The status lags behind a full sync, which renames the data. The operator then refuses the approval, and the user
    /// repeats it with the new name.
    private void replace(SimCluster set) {
        set.source().expectDivergence();
        set.source().name(primary);
        time.runFor(time.oneIn(2) ? 0 : SECOND);
        set.source().approveReplacement();
        checks.awaitAnswers();
        if (set.source().wasApprovalOutdated()) {
            world.trace().add(set.name(), "outdated approval", "the user repeats it");
            set.source().approveReplacement();
        }
        checks.awaitFollowing(set);
        set.source().replaced();
    }
}
