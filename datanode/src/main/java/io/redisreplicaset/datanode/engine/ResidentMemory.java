package io.redisreplicaset.datanode.engine;

import io.redisreplicaset.datanode.linux.ProcSelf;
import java.io.IOException;
import java.util.OptionalLong;

/// The memory that the system has given this process, the JVM's own included.
final class ResidentMemory {
    private static final String FIELD = "VmRSS:";

    private ResidentMemory() {}

    /// Empty where the system is not Linux.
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
