package io.redisreplicaset.operator.sim.engine;

import static io.redisreplicaset.operator.sim.engine.Timeline.MS;
import static io.redisreplicaset.operator.sim.engine.Timeline.SECOND;

import io.redisreplicaset.operator.api.Durability;
import java.util.List;

/// Combines random [Faults] into rounds, within what the durability mode promises to survive.
///
/// Without fsync, only one member per round may lose its memory. With it, all may, but only one may lose its volume.
final class Rounds {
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
        List<Runnable> aimed = switch (world.scenario().limits()) {
            case AMPLE -> List.of(this::overlap);
            case TIGHT_MEMORY -> List.of(this::interruptSync, this::interruptSync, this::squeeze);
            case SMALL_BUFFERS -> List.of(this::outrunReplica);
        };
        List<Runnable> general = List.of(this::overlap, this::damageReplica, this::failOneMember);
        time.anyOf(number % 2 == 0 ? aimed : general).run();
        faults.heal();
    }

    private Pod anyReplica() {
        return time.anyOf(cluster.others(cluster.master()));
    }

    private void overlap() {
        cluster.pods().forEach(damage::remember);
        Pod victim = faults.anyPod();
        for (long left = time.between(1, 4); left > 0; left--) {
            if (time.oneIn(2)) {
                faults.crash(victim);
            } else {
                faults.disturb(faults.anyPod());
            }
            time.runFor(time.between(0, time.oneIn(2) ? 100 * MS : 3 * SECOND));
        }
        time.runFor(time.between(0, 3 * SECOND));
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
            cluster.others(replica).forEach(faults::loseVolume);
            return;
        }
        faults.silence(cluster.master());
        if (time.oneIn(2)) {
            faults.slowDisk(replica);
        }
        time.runFor(time.between(2 * SECOND, 5 * SECOND));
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
