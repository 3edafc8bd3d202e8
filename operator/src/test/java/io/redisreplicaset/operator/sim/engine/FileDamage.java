package io.redisreplicaset.operator.sim.engine;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/// Deletes, empties, truncates or rolls back a file on a member's volume.
final class FileDamage {
    private final World world;
    private final Timeline time;
    private final Map<String, Map<Path, byte[]>> earlierFiles = new HashMap<>();

    FileDamage(World world) {
        this.world = world;
        this.time = world.time();
    }

    /// Copies the pod's files, to which a later damage may roll back.
    void remember(Pod pod) {
        earlierFiles.put(pod.name(), pod.volume().files());
    }

    /// Kills the data node, and damages one file of its RDB or AOF, if it has one.
    void inflict(Pod pod) {
        pod.crash(Pod.Crash.KILL);
        List<Path> data = pod.volume().files().keySet().stream()
                .filter(FileDamage::isLoadedAtStart)
                .toList();
        if (!data.isEmpty()) {
            pod.damage(files -> damage(pod, files, time.anyOf(data)));
        }
    }

    private static boolean isLoadedAtStart(Path file) {
        return Stream.of(file, Objects.requireNonNull(file.getParent()))
                .map(FileDamage::name)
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
