package io.redisreplicaset.datanode.persistence.disk;

import io.redisreplicaset.datanode.linux.PlainReason;
import java.io.IOException;

/// Describes a disk error with the operating system's text, such as `No space left on device`.
public final class DiskErrorText {
    private DiskErrorText() {}

    public static String of(IOException failure) {
        // Unwrap our own exceptions, which add the file name and operation to the OS error.
        return failure.getCause() instanceof IOException cause ? of(cause) : PlainReason.of(failure);
    }
}
