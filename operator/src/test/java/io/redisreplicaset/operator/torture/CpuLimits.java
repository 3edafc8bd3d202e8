package io.redisreplicaset.operator.torture;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/// Gives each data node a cgroup with a CPU limit, v1 or v2, which `config/torture/node` joins. Needs root.
final class CpuLimits implements AutoCloseable {
    /// The kernel's smallest quota.
    static final int MIN_MILLICORES = 10;

    /// With the default period of 100 ms.
    private static final int QUOTA_MICROS_PER_MILLICORE = 100;

    private static final Duration REMOVAL_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(20);
    private static final Path MOUNTS = Path.of("/sys/fs/cgroup");
    private static final boolean IS_V2 = Files.exists(MOUNTS.resolve("cgroup.controllers"));

    private final Path links;
    private final List<Path> cgroups = new ArrayList<>();

    /// @param links the directory in which a data node finds the link `NAME.cgroup`
    CpuLimits(Path links) {
        this.links = links;
    }

    void add(String node, int millicores) throws IOException {
        Path cgroup = Files.createTempDirectory(IS_V2 ? MOUNTS : MOUNTS.resolve("cpu"), "rrs-torture-");
        cgroups.add(cgroup);
        Files.writeString(
                cgroup.resolve(IS_V2 ? "cpu.max" : "cpu.cfs_quota_us"),
                Long.toString((long) millicores * QUOTA_MICROS_PER_MILLICORE));
        Files.createSymbolicLink(links.resolve(node + ".cgroup"), cgroup);
    }

    @Override
    public void close() throws IOException {
        for (Path cgroup : cgroups) {
            remove(cgroup);
        }
    }

    /// The kernel refuses to remove a cgroup until its last thread is gone.
    private static void remove(Path cgroup) throws IOException {
        long deadline = System.nanoTime() + REMOVAL_TIMEOUT.toNanos();
        while (true) {
            try {
                Files.delete(cgroup);
                return;
            } catch (FileSystemException busy) {
                if (System.nanoTime() - deadline > 0) {
                    throw busy;
                }
                LockSupport.parkNanos(RETRY_INTERVAL.toNanos());
            }
        }
    }
}
