package io.redisreplicaset.operator.sim.engine;

import static io.redisreplicaset.operator.sim.engine.Timeline.MS;
import static io.redisreplicaset.operator.sim.engine.Timeline.SECOND;

import io.redisreplicaset.operator.api.Durability;
import java.util.List;

/// Combines random [Faults] into rounds, within what the durability mode promises to survive.
///
/// Without fsync, only one member per round may lose its memory. With it, all may, but only one may lose its volume.
/// The exception is `Async`, where two members may lose their volumes while the third loads a full sync.
final class Rounds {
    /// The event of two members that lose their volumes while the third loads a full sync.
    static final String VOLUME_LOSS_DURING_LOAD = "volume loss during a load";

    private static final long KIB = 1024;
    private static final long MIB = 1024 * KIB;

    /// The longest wait for the moment at which a fault should strike. The round then goes on without that moment.
    private static final long MAX_WAIT_NANOS = 5 * SECOND;

    /// Longer than the detection timeout, so that a write is not acknowledged only because nothing has reacted yet.
    private static final long REACTION_NANOS = 2_500 * MS;

    private final World world;
    private final Timeline time;
    private final SimCluster cluster;
    private final Checks checks;
    private final SimClient writer;
    private final Faults faults;
    private final FileDamage damage;

    /// @param writer sends the bursts
    Rounds(World world, SimCluster cluster, Checks checks, SimClient writer) {
        this.world = world;
        this.time = world.time();
        this.cluster = cluster;
        this.checks = checks;
        this.writer = writer;
        this.faults = new Faults(world, cluster);
        this.damage = new FileDamage(world);
    }

    /// Runs one round on a healthy set, and then ends its faults. Every second round aims at the scenario's limits.
    void run(int number) {
        if (number % 2 == 0) {
            runAfterCopyingFiles(aimedRounds());
        } else if (time.oneIn(4)) {
            damageReplica();
        } else {
            runAfterCopyingFiles(List.of(faults::overlap, faults::overlap, this::failOneMember));
        }
        faults.heal();
    }

    /// Damages a replica's AOF that has most of the data in its base. A JSON write fails if its key is missing, which
    /// would reveal damage that the loader has overlooked. So that writer pauses until the set has recovered.
    void damageRewrittenAof() {
        Pod replica = anyReplica();
        checks.pauseExtendedWrites();
        checks.awaitAofRewrite(replica);
        damage.remember(replica);
        time.runFor(time.between(0, 200 * MS));
        damage.inflict(replica);
        faults.heal();
    }

    private List<Runnable> aimedRounds() {
        return switch (world.scenario().limits()) {
            case AMPLE ->
                world.scenario().durability() == Durability.ASYNC
                        ? List.of(faults::overlap, this::deposeSavedMaster)
                        : List.of(faults::overlap);
            case TIGHT_MEMORY -> List.of(this::interruptSync, this::interruptSync, this::squeeze);
            case SMALL_BUFFERS -> List.of(this::outrunReplica);
        };
    }

    /// Runs one of the rounds. A later [#damageReplica] may roll a file back to its state before that round.
    private void runAfterCopyingFiles(List<Runnable> rounds) {
        cluster.pods().forEach(damage::remember);
        time.anyOf(rounds).run();
    }

    private Pod anyReplica() {
        return time.anyOf(cluster.others(cluster.master()));
    }

    /// Damage to a file may be undetectable, so it hits a replica in a round of its own.
    private void damageReplica() {
        damage.inflict(anyReplica());
    }

    /// One member fails, and the other two must take writes while it does. With self-election, they need no operator.
    private void failOneMember() {
        Pod pod = faults.anyPod();
        switch (time.random().nextInt(4)) {
            case 0 -> faults.holdDown(pod, time.anyOf(List.of(Pod.Crash.values())));
            case 1 -> faults.cutOneWay(pod);
            default -> faults.silence(pod);
        }
        if (world.scenario().selfElection() && time.oneIn(2)) {
            faults.killOperator();
        }
        time.runFor(REACTION_NANOS);
        checks.awaitWrite(cluster.others(pod));
    }

    /// A replica misses more than the backlog holds, and the master fails while that replica loads the full sync. In
    /// `Async`, both other members may lose their volumes instead, so that only the replica's files are left.
    private void interruptSync() {
        Pod replica = anyReplica();
        checks.awaitSave(replica);
        faults.holdDown(replica, Pod.Crash.KILL);
        writer.burst(time.between(64 * KIB, 256 * KIB));
        time.runUntil(() -> !writer.isBursting(), MAX_WAIT_NANOS);
        long loads = world.trace().countOf(SimProcess.FULL_SYNC_LOAD);
        replica.heal();
        time.runUntil(() -> world.trace().countOf(SimProcess.FULL_SYNC_LOAD) > loads, MAX_WAIT_NANOS);
        time.runFor(time.between(0, 2 * MS));
        if (world.scenario().durability() == Durability.ASYNC && !time.oneIn(3)) {
            world.trace().count(VOLUME_LOSS_DURING_LOAD, replica.isLoadingFullSync() ? 1 : 0);
            cluster.others(replica).forEach(faults::loseVolume);
            return;
        }
        faults.silence(cluster.master());
        if (time.oneIn(2)) {
            faults.slowDisk(replica);
        }
        time.runFor(time.between(2 * SECOND, 5 * SECOND));
    }

    /// An `Async` master that is cut off acknowledges and saves a write, and the others go on without it.
    private void deposeSavedMaster() {
        Pod master = cluster.master();
        faults.partition(master);
        checks.saveLonelyWrite(master);
        if (time.oneIn(2)) {
            faults.holdDown(master, Pod.Crash.KILL);
        }
        if (world.scenario().selfElection() && time.oneIn(2)) {
            faults.killOperator();
        }
        time.runFor(REACTION_NANOS);
        checks.awaitWrite(cluster.others(master));
    }

    /// A member runs out of memory during a burst.
    private void squeeze() {
        faults.squeezeMemory(faults.anyPod());
        writer.burst(time.between(64 * KIB, MIB));
        time.runFor(time.between(0, 2 * SECOND));
    }

    /// A replica falls behind a burst of large values, and perhaps a member crashes then.
    private void outrunReplica() {
        Pod replica = anyReplica();
        if (time.oneIn(3)) {
            faults.slowNetwork(replica);
        } else {
            faults.silence(replica);
        }
        if (time.oneIn(3)) {
            faults.slowDisk(cluster.master());
        }
        writer.burst(time.between(3 * MIB, 5 * MIB));
        time.runUntil(() -> !writer.isBursting(), time.between(SECOND, MAX_WAIT_NANOS));
        if (time.oneIn(3)) {
            faults.crash(faults.anyPod());
        }
    }
}
