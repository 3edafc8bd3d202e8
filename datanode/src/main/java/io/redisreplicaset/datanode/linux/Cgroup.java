package io.redisreplicaset.datanode.linux;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// A process's cgroup. Only cgroup v2 has a memory limit and charges here; [CpuController] reads both versions.
///
/// @param root the mount point. In a container this is usually the container's own cgroup
public record Cgroup(Path root, Path directory) {
    public static final long UNLIMITED = Long.MAX_VALUE;
    static final Path MOUNTS = Path.of("/sys/fs/cgroup");
    static final String MEMBERSHIP = read(Path.of("/proc/self/cgroup"));
    public static final Cgroup OF_PROCESS = of(MOUNTS, MEMBERSHIP);

    /// Kernel memory that counts against the limit, and that the kernel cannot reclaim.
    public record KernelCharges(long socketBytes, long slabBytes) {
        public static final KernelCharges NONE = new KernelCharges(0, 0);
    }

    /// @param membership the content of `/proc/self/cgroup`
    static Cgroup of(Path root, String membership) {
        return at(root, pathOf(membership, "").orElse("/"));
    }

    /// The process's cgroup in the v1 hierarchy of a controller; empty if the controller has no such hierarchy.
    static Optional<Cgroup> ofV1(Path mounts, String membership, String controller) {
        return pathOf(membership, controller).map(path -> at(mounts.resolve(controller), path));
    }

    /// Parses lines such as `3:cpu,cpuacct:/path`. The line of cgroup v2 names no controller.
    private static Optional<String> pathOf(String membership, String controller) {
        return membership
                .lines()
                .map(line -> line.split(":", 3))
                .filter(fields ->
                        fields.length == 3 && List.of(fields[1].split(",", -1)).contains(controller))
                .map(fields -> fields[2])
                .findFirst();
    }

    /// Without a cgroup namespace, a container sees its path on the host, but has only its own cgroup mounted.
    private static Cgroup at(Path root, String path) {
        Path directory = Path.of(root.toString(), path).normalize();
        return new Cgroup(root, directory.startsWith(root) && Files.isDirectory(directory) ? directory : root);
    }

    /// The lowest limit of the visible ancestors, such as a systemd slice. Other processes share it.
    public long inheritedLimitBytes() {
        long lowest = UNLIMITED;
        for (Path each = directory.getParent(); each != null && each.startsWith(root); each = each.getParent()) {
            lowest = Math.min(lowest, limitOf(each));
        }
        return lowest;
    }

    public boolean isLimited() {
        return Math.min(limitOf(directory), inheritedLimitBytes()) != UNLIMITED;
    }

    public KernelCharges kernelCharges() {
        String stat = read(directory.resolve("memory.stat"));
        return new KernelCharges(KernelMemory.field(stat, "sock "), KernelMemory.field(stat, "slab_unreclaimable "));
    }

    private static long limitOf(Path cgroup) {
        String limit = read(cgroup.resolve("memory.max")).strip();
        return limit.isEmpty() || limit.equals("max") ? UNLIMITED : Long.parseLong(limit);
    }

    static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException absent) {
            return "";
        }
    }
}
