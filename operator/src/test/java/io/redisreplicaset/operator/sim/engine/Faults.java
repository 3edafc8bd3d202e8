package io.redisreplicaset.operator.sim.engine;

import static io.redisreplicaset.operator.sim.engine.Timeline.MS;
import static io.redisreplicaset.operator.sim.engine.Timeline.SECOND;

import io.redisreplicaset.operator.api.Durability;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/// Injects rounds of overlapping random faults, within what the durability mode promises to survive.
///
/// Without fsync, only one member per round may lose its memory. With it, all may, but only one may lose its volume.
/// Damage to a file may be undetectable, so it hits a replica in a round of its own.
final class Faults {
    private final World world;
    private final Timeline time;
    private final SimCluster cluster;

    /// Each volume's files at the start of the previous round.
    private final Map<String, Map<Path, byte[]>> earlierFiles = new HashMap<>();

    Faults(World world, SimCluster cluster) {
        this.world = world;
        this.time = world.time();
        this.cluster = cluster;
    }

    /// Runs one round on a healthy set, and then ends its faults.
    void runRound() {
        if (time.oneIn(5)) {
            damageReplica();
            return;
        }
        cluster.pods().forEach(pod -> earlierFiles.put(pod.name(), pod.volume().files()));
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
        world.trace().add("faults", "heal", "all");
        world.network().heal();
        cluster.pods().forEach(Pod::heal);
        cluster.startOperator();
    }

    /// Prefers the master.
    private Pod anyPod() {
        return time.oneIn(3) ? cluster.master() : time.anyOf(cluster.pods());
    }

    private void crash(Pod victim) {
        boolean isFsynced = world.scenario().durability() == Durability.QUORUM_FSYNC;
        Pod pod = isFsynced ? anyPod() : victim;
        Pod.Crash how = time.oneIn(2) ? Pod.Crash.KILL : Pod.Crash.POWER_CUT;
        switch (time.random().nextInt(isFsynced ? 8 : 6)) {
            case 0, 1 -> inject(how.name(), pod, () -> pod.crash(how));
            case 2, 3 -> inject(how + " at a disk call", pod, () -> pod.crashAtDiskCall(how, time.between(1, 12)));
            case 4 -> inject("pod deletion", pod, pod::delete);
            case 5 -> inject("lost volume", victim, () -> victim.damage(Map::clear));
            default -> {
                world.trace().add("faults", "power cut of all", "at their next disk calls");
                cluster.pods().forEach(each -> each.crashAtDiskCall(Pod.Crash.POWER_CUT, time.between(1, 4)));
            }
        }
    }

    private void disturb(Pod pod) {
        SimNetwork network = world.network();
        Pod other = time.anyOf(others(pod));
        switch (time.random().nextInt(8)) {
            case 0, 1 -> inject("freeze", pod, pod::freeze);
            case 2, 3 -> inject("partition", pod, () -> isolate(pod));
            case 4 -> inject("one-way cut", pod, () -> network.cut(pod.host(), other.host()));
            case 5 -> inject("slow network", pod, () -> network.delay(pod.host(), time.between(10 * MS, 400 * MS)));
            case 6 -> inject("slow disk", pod, () -> pod.slowDisk(time.between(10 * MS, 800 * MS)));
            default -> {
                world.trace().add("faults", "operator outage", "until the end of the round");
                cluster.killOperator();
            }
        }
    }

    /// Cuts the pod off from the other members, and perhaps from the operator. Clients still reach it.
    private void isolate(Pod pod) {
        List<InetAddress> hosts =
                new ArrayList<>(others(pod).stream().map(Pod::host).toList());
        if (time.oneIn(2)) {
            hosts.add(SimCoordinator.HOST);
        }
        for (InetAddress host : hosts) {
            world.network().cut(pod.host(), host);
            world.network().cut(host, pod.host());
        }
    }

    private List<Pod> others(Pod pod) {
        return cluster.pods().stream().filter(other -> !other.equals(pod)).toList();
    }

    private void inject(String fault, Pod pod, Runnable effect) {
        world.trace().add("faults", fault, pod.name());
        effect.run();
    }

    /// Deletes, empties, truncates or rolls back one file of a replica's RDB or AOF, if it has one.
    private void damageReplica() {
        Pod pod = time.anyOf(others(cluster.master()));
        inject(Pod.Crash.KILL.name(), pod, () -> pod.crash(Pod.Crash.KILL));
        List<Path> data = pod.volume().files().keySet().stream()
                .filter(Faults::isLoadedAtStart)
                .toList();
        if (!data.isEmpty()) {
            pod.damage(files -> damage(pod, files, time.anyOf(data)));
        }
    }

    private static boolean isLoadedAtStart(Path file) {
        return Stream.of(file, Objects.requireNonNull(file.getParent()))
                .map(Faults::name)
                .noneMatch(
                        name -> name.equals("node.meta") || name.startsWith("temp-") || name.startsWith("displaced-"));
    }

    /// Chooses only among the kinds of damage that change this file.
    private void damage(Pod pod, Map<Path, byte[]> files, Path path) {
        byte[] content = Objects.requireNonNull(files.remove(path));
        byte[] earlier = earlierFiles.getOrDefault(pod.name(), Map.of()).getOrDefault(path, content);
        List<String> kinds = new ArrayList<>(List.of("lost"));
        if (content.length > 0) {
            kinds.addAll(List.of("emptied", "truncated"));
        }
        if (!Arrays.equals(earlier, content)) {
            kinds.add("stale");
        }
        String kind = time.anyOf(kinds);
        switch (kind) {
            case "emptied" -> files.put(path, new byte[0]);
            case "truncated" ->
                files.put(path, Arrays.copyOf(content, time.random().nextInt(content.length)));
            case "stale" -> files.put(path, earlier);
            default -> {}
        }
        world.trace().add("faults", "damaged file", pod.name() + " " + name(path) + " " + kind);
    }

    private static String name(Path file) {
        return String.valueOf(file.getFileName());
    }
}
