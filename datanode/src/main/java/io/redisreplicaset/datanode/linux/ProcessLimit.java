package io.redisreplicaset.datanode.linux;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;

/// The memory that this process may use. Not cached, because a running pod can be resized.
public final class ProcessLimit {
    /// A limit in MiB that the process keeps to although no cgroup enforces it.
    private static final String PROPERTY = "rrs.memoryLimitMib";

    static final long MACHINE_BYTES = machineBytes();

    private ProcessLimit() {}

    /// The machine's memory, or a lower limit.
    public static long bytes() {
        return Math.min(ownBytes(), Cgroup.OF_PROCESS.inheritedLimitBytes());
    }

    /// Whether the process has a limit of its own, as in a container. Otherwise other processes share [#bytes].
    public static boolean isOwn() {
        return ownBytes() < MACHINE_BYTES;
    }

    private static long ownBytes() {
        Long configuredMib = Long.getLong(PROPERTY);
        // A container's limit can exceed the machine's memory.
        long granted = Math.min(grantedBytes(), MACHINE_BYTES);
        return configuredMib == null ? granted : Math.min(granted, configuredMib << 20);
    }

    private static long grantedBytes() {
        return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
    }

    private static long machineBytes() {
        return CFunction.find("get_phys_pages")
                .map(pages -> pages.call().asLong()
                        * new CFunction("getpagesize").call().asInt())
                .orElseGet(ProcessLimit::grantedBytes);
    }
}
