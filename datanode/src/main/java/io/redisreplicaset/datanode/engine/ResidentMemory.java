package io.redisreplicaset.datanode.engine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;

/// The memory that the system has given this process, the JVM's own included.
final class ResidentMemory {
    private static final Path STATUS = Path.of("/proc/self/status");
    private static final String FIELD = "VmRSS:";

    private ResidentMemory() {}

    /// Empty where the system is not Linux.
    static OptionalLong bytes() {
        try {
            String status = Files.readString(STATUS);
            int from = status.indexOf(FIELD) + FIELD.length();
            return OptionalLong.of(Long.parseLong(
                            status.substring(from, status.indexOf("kB", from)).strip())
                    * 1024);
        } catch (IOException | IndexOutOfBoundsException | NumberFormatException notLinux) {
            return OptionalLong.empty();
        }
    }
}
