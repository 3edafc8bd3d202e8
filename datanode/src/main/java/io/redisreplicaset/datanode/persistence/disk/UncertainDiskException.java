package io.redisreplicaset.datanode.persistence.disk;

import java.io.IOException;

/// Nobody knows what a file holds after this failure, so it must not be continued. Linux forgets the pages that an
/// fsync could not write, and lets the next fsync succeed without them.
///
/// See Rebello and others, "Can Applications Recover from fsync Failures?", USENIX ATC 2020.
public final class UncertainDiskException extends IOException {
    private static final long serialVersionUID = 1L;

    UncertainDiskException(IOException cause) {
        super(cause.getMessage(), cause);
    }
}
