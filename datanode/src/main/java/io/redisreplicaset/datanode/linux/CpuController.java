package io.redisreplicaset.datanode.linux;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// The CPU controller of a process's cgroup, v1 or v2. It reads the files anew on each call, so it follows a resize.
public final class CpuController {
    private static final long NANOS_PER_MICRO = 1000;

    /// A cgroup's limit, and what the kernel has done to enforce it since the cgroup was created.
    ///
    /// @param quotaNanos the CPU time that the cgroup may use in each period
    /// @param throttledPeriods the periods in which the cgroup used up its quota, and was stopped
    /// @param throttledNanos for how long it was stopped, summed over the CPUs
    public record Bandwidth(long quotaNanos, long periodNanos, long throttledPeriods, long throttledNanos) {
        double cores() {
            return (double) quotaNanos / periodNanos;
        }
    }

    private final boolean isV1;

    /// The process's cgroup and its visible ancestors, as far as they can have a limit.
    private final List<Path> directories = new ArrayList<>();

    /// @param mounts the directory of the cgroup file systems
    /// @param membership the content of `/proc/self/cgroup`
    CpuController(Path mounts, String membership) {
        Optional<Cgroup> v1 = Cgroup.ofV1(mounts, membership, "cpu");
        isV1 = v1.isPresent();
        Cgroup cgroup = v1.orElseGet(() -> Cgroup.of(mounts, membership));
        for (Path each = cgroup.directory(); each != null && each.startsWith(cgroup.root()); each = each.getParent()) {
            if (Files.exists(quotaFile(each))) {
                directories.add(each);
            }
        }
    }

    public static CpuController ofProcess() {
        return new CpuController(Cgroup.MOUNTS, Cgroup.MEMBERSHIP);
    }

    /// Returns the lowest limit that applies to the process; empty if there is none.
    public Optional<Bandwidth> read() {
        return directories.stream()
                .flatMap(each -> read(each).stream())
                .min(Comparator.comparingDouble(Bandwidth::cores));
    }

    private Optional<Bandwidth> read(Path directory) {
        // v1 has "50000" or "-1" there, and v2 "50000 100000" or "max 100000".
        String[] words = Cgroup.read(quotaFile(directory)).strip().split(" ", -1);
        long quotaMicros = positive(words[0]);
        if (quotaMicros == 0) {
            return Optional.empty();
        }
        long periodMicros =
                positive(isV1 ? Cgroup.read(directory.resolve("cpu.cfs_period_us")) : words[words.length - 1]);
        if (periodMicros == 0) {
            return Optional.empty();
        }
        String stat = Cgroup.read(directory.resolve("cpu.stat"));
        return Optional.of(new Bandwidth(
                quotaMicros * NANOS_PER_MICRO,
                periodMicros * NANOS_PER_MICRO,
                KernelMemory.field(stat, "nr_throttled "),
                isV1
                        ? KernelMemory.field(stat, "throttled_time ")
                        : KernelMemory.field(stat, "throttled_usec ") * NANOS_PER_MICRO));
    }

    private Path quotaFile(Path directory) {
        return directory.resolve(isV1 ? "cpu.cfs_quota_us" : "cpu.max");
    }

    /// Returns 0 for anything but a positive number.
    private static long positive(String text) {
        return text.isEmpty() || !Character.isDigit(text.charAt(0)) ? 0 : Long.parseLong(text.strip());
    }
}
