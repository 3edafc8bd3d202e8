package io.redisreplicaset.operator.sim.engine;

import static io.redisreplicaset.operator.sim.engine.Timeline.MS;
import static io.redisreplicaset.operator.sim.engine.Timeline.SECOND;

import io.redisreplicaset.operator.api.Durability;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// The single faults from which [Rounds] are made. [#heal] ends the lasting ones.
final class Faults {
    private final World world;
    private final Timeline time;
    private final SimNetwork network;
    private final SimCluster cluster;

    Faults(World world, SimCluster cluster) {
        this.world = world;
        this.time = world.time();
        this.network = world.network();
        this.cluster = cluster;
    }

    void heal() {
        world.trace().add("faults", "heal", "all");
        network.heal();
        cluster.pods().forEach(Pod::heal);
        cluster.startOperator();
    }

    /// Prefers the master.
    Pod anyPod() {
        return time.oneIn(3) ? cluster.master() : time.anyOf(cluster.pods());
    }

    /// Injects a few overlapping faults, which a healthy set survives in a quorum mode without losing a write.
    void overlap() {
        Pod victim = anyPod();
        for (long left = time.between(1, 4); left > 0; left--) {
            if (time.oneIn(2)) {
                crash(victim);
            } else {
                disturb(anyPod());
            }
            time.runFor(time.between(0, time.oneIn(2) ? 100 * MS : 3 * SECOND));
        }
        time.runFor(time.between(0, 3 * SECOND));
    }

    /// @param victim the only member that may lose its volume in this round, or its memory in the modes without fsync.
    ///     Only the `Async` round that interrupts a full sync takes two volumes, and it uses [#loseVolume].
    void crash(Pod victim) {
        boolean isFsynced = world.scenario().durability() == Durability.QUORUM_FSYNC;
        Pod pod = isFsynced ? anyPod() : victim;
        Pod.Crash how = time.oneIn(2) ? Pod.Crash.KILL : Pod.Crash.POWER_CUT;
        switch (time.random().nextInt(isFsynced ? 8 : 6)) {
            case 0, 1 -> inject(how.name(), pod, () -> pod.crash(how));
            case 2, 3 -> inject(how + " at a disk call", pod, () -> pod.crashAtDiskCall(how, time.between(1, 12)));
            case 4 -> delete(pod);
            case 5 -> loseVolume(victim);
            default -> {
                world.trace().add("faults", "power cut of all", "at their next disk calls");
                cluster.pods().forEach(each -> each.crashAtDiskCall(Pod.Crash.POWER_CUT, time.between(1, 4)));
            }
        }
    }

    void holdDown(Pod pod, Pod.Crash how) {
        inject(how + " without restart", pod, () -> pod.holdDown(how));
    }

    void delete(Pod pod) {
        inject("pod deletion", pod, pod::delete);
    }

    void loseVolume(Pod pod) {
        inject("lost volume", pod, () -> pod.damage(Map::clear));
    }

    void squeezeMemory(Pod pod) {
        cluster.markMemoryPressure();
        inject("memory squeeze", pod, pod::squeezeMemory);
    }

    void killOperator() {
        world.trace().add("faults", "operator outage", "until the end of the round");
        cluster.killOperator();
    }

    /// Injects any fault that destroys no data.
    void disturb(Pod pod) {
        switch (time.random().nextInt(8)) {
            case 0, 1, 2, 3 -> silence(pod);
            case 4 -> cutOneWay(pod);
            case 5 -> slowNetwork(pod);
            case 6 -> slowDisk(pod);
            default -> killOperator();
        }
    }

    /// Keeps the pod from answering the other members.
    void silence(Pod pod) {
        if (time.oneIn(2)) {
            inject("freeze", pod, pod::freeze);
        } else {
            partition(pod);
        }
    }

    void partition(Pod pod) {
        inject("partition", pod, () -> isolate(pod));
    }

    void cutOneWay(Pod pod) {
        Pod other = time.anyOf(cluster.others(pod));
        world.trace().add("faults", "one-way cut", pod.name() + " to " + other.name());
        network.cut(pod.host(), other.host());
    }

    void slowDisk(Pod pod) {
        inject("slow disk", pod, () -> pod.slowDisk(time.between(10 * MS, 800 * MS)));
    }

    void slowNetwork(Pod pod) {
        inject("slow network", pod, () -> network.delay(pod.host(), time.between(10 * MS, 400 * MS)));
    }

    /// Cuts the pod off from the other members, and perhaps from the operator. Clients still reach it.
    private void isolate(Pod pod) {
        List<InetAddress> hosts =
                new ArrayList<>(cluster.others(pod).stream().map(Pod::host).toList());
        if (time.oneIn(2)) {
            hosts.add(SimCoordinator.HOST);
        }
        for (InetAddress host : hosts) {
            network.cut(pod.host(), host);
            network.cut(host, pod.host());
        }
    }

    private void inject(String fault, Pod pod, Runnable effect) {
        world.trace().add("faults", fault, pod.name());
        effect.run();
    }
}
