package io.redisreplicaset.operator.archiver;

import java.io.IOException;
import java.util.Optional;

/// The disk space that a restore needs: the base and the log, and beside them the snapshot that the data node saves
/// after the replay. Only the replay shows that snapshot's size. It is about that of the base if the log overwrites
/// keys, and up to that of both if the log adds them.
///
/// @param logBytes uncompressed
record RestoreSpace(long baseBytes, long logBytes) {
    private static final long MEBIBYTE = 1 << 20;

    /// Returns a warning if the space suffices only while the data has not grown since the base.
    ///
    /// @throws IOException if it does not even suffice then
    Optional<String> check(long freeBytes) throws IOException {
        long least = 2 * baseBytes + logBytes;
        long most = least + logBytes;
        String needs = "needs " + Math.ceilDiv(least, MEBIBYTE) + " to " + Math.ceilDiv(most, MEBIBYTE)
                + " MiB for the base, the log since then and a snapshot, and has " + freeBytes / MEBIBYTE + " MiB free";
        String advice = "into a set with a larger spec.persistence.size";
        if (freeBytes < least) {
            throw new IOException("the volume " + needs + ". Restore " + advice);
        }
        return freeBytes < most
                ? Optional.of("The volume " + needs + ". If the data node cannot save, restore " + advice + ".")
                : Optional.empty();
    }
}
