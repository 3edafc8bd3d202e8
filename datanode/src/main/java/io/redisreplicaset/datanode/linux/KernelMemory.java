package io.redisreplicaset.datanode.linux;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Reads from the kernel how much unreclaimable memory counts against the container's limit. Each method returns 0 if
/// the system does not report its value.
public final class KernelMemory {
    /// The cgroup v2 mount point. In a container it shows the container's cgroup; on a host it shows the root
    /// cgroup, which has no `memory.max`.
    private static final Path CGROUP = Path.of("/sys/fs/cgroup");

    private static final boolean IS_CGROUP_V2 = Files.exists(CGROUP.resolve("memory.max"));

    private KernelMemory() {}

    /// The process's resident memory without mapped files.
    public static long anonymousBytes() {
        return statusBytes("RssAnon:");
    }

    /// The process's resident set size (RSS), including mapped files.
    public static long residentBytes() {
        return statusBytes("VmRSS:");
    }

    private static long statusBytes(String name) {
        try {
            return field(ProcSelf.read("status"), name) * 1024;
        } catch (IOException notLinux) {
            return 0;
        }
    }

    /// Socket buffers and other kernel objects, which cgroup v2 charges to the container.
    public static long socketBytes() {
        try {
            return IS_CGROUP_V2 ? socketBytesIn(Files.readString(CGROUP.resolve("memory.stat"))) : 0;
        } catch (IOException unreadable) {
            return 0;
        }
    }

    static long socketBytesIn(String memoryStat) {
        return field(memoryStat, "sock ") + field(memoryStat, "slab_unreclaimable ");
    }

    /// The number on the line that starts with `name`, which is never the first line; 0 if there is none.
    private static long field(String text, String name) {
        int line = text.indexOf('\n' + name) + 1;
        if (line == 0) {
            return 0;
        }
        String value = text.substring(line + name.length(), text.indexOf('\n', line));
        return Long.parseLong(value.replace("kB", "").strip());
    }
}
