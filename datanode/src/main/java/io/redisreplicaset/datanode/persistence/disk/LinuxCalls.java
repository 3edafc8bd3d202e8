package io.redisreplicaset.datanode.persistence.disk;

import io.redisreplicaset.datanode.linux.CFunction;
import java.lang.foreign.Arena;
import java.nio.file.Path;

/// What Linux can be told and Java can't tell it. All of it is advice: where Linux refuses, things are slower and
/// nothing is wrong. The numbers are the same on x86-64 and on ARM. Not to be touched unless
/// [SnapshotDisk#IS_LINUX].
final class LinuxCalls {
    private static final int READ_ONLY = 0;
    private static final int CLOSE_ON_EXEC = 0x80000;
    private static final int BEGIN_WRITING = 2;
    private static final int WRITE_AND_WAIT = 1 | 2 | 4;
    private static final int DONT_NEED = 4;

    private static final CFunction OPEN = new CFunction("open");
    private static final CFunction CLOSE = new CFunction("close");
    private static final CFunction SYNC_FILE_RANGE = new CFunction("sync_file_range");
    private static final CFunction POSIX_FADVISE = new CFunction("posix_fadvise");

    private LinuxCalls() {}

    /// A descriptor of a file that is there, to be given to the other calls; negative where it can't be had.
    static int open(Path file) {
        try (Arena arena = Arena.ofConfined()) {
            return OPEN.call(arena.allocateFrom(file.toString()).address(), READ_ONLY | CLOSE_ON_EXEC)
                    .asInt();
        }
    }

    static void close(int descriptor) {
        CLOSE.call(descriptor);
    }

    /// Sends a part of a file on its way to the disk, and doesn't wait for it.
    static void beginWriting(int descriptor, long from, long length) {
        SYNC_FILE_RANGE.call(descriptor, from, length, BEGIN_WRITING);
    }

    /// Waits until a part of a file is on the disk, and keeps none of it in memory.
    static void finishWriting(int descriptor, long from, long length) {
        SYNC_FILE_RANGE.call(descriptor, from, length, WRITE_AND_WAIT);
        POSIX_FADVISE.call(descriptor, from, length, DONT_NEED);
    }
}
