package io.redisreplicaset.datanode.engine.limits;

import io.redisreplicaset.datanode.linux.ProcSelf;
import java.io.IOException;
import java.util.OptionalLong;

/// Reads the process's resident set size (RSS), which includes the JVM's own memory.
final class ResidentMemory {
    private static final String FIELD = "VmRSS:";

    private ResidentMemory() {}

    /// The RSS in bytes; empty on systems other than Linux.
    static OptionalLong bytes() {
        try {
            String status = ProcSelf.read("status");
            int from = status.indexOf(FIELD) + FIELD.length();
            return OptionalLong.of(Long.parseLong(
                            status.substring(from, status.indexOf("kB", from)).strip())
                    * 1024);
        } catch (IOException | IndexOutOfBoundsException | NumberFormatException notLinux) {
            return OptionalLong.empty();
        }
    }
}
