package io.redisreplicaset.datanode.engine.limits;

/// The write progress of the running request. It decides how a lack of memory affects that request.
///
/// ```
///   nothing written   the request has a client's priority, and can be refused
///   written           the request is a script or transaction, and has Priority.ATOMIC
///   broken            the request has lacked memory nevertheless, and runs no further command
/// ```
public final class AtomicWork {
    private boolean hasWritten;
    private boolean hasLackedMemory;
    private boolean isBroken;
    private boolean isReading;
    private long initialDataBytes;

    /// Records that a command inside a script or transaction has changed data.
    public void wrote(long dataBytes) {
        if (!hasWritten) {
            hasWritten = true;
            initialDataBytes = dataBytes;
        }
    }

    /// The size of the data set after the first write.
    long initialDataBytes() {
        return initialDataBytes;
    }

    public boolean hasWritten() {
        return hasWritten;
    }

    public void lackedMemory() {
        hasLackedMemory = true;
        isBroken |= hasWritten;
    }

    public boolean hasLackedMemory() {
        return hasLackedMemory;
    }

    public boolean isBroken() {
        return isBroken;
    }

    /// Records whether a read-only command is running, which may fail at any point.
    public void reading(boolean value) {
        isReading = value;
    }

    boolean isReading() {
        return isReading;
    }

    public void reset() {
        hasWritten = false;
        hasLackedMemory = false;
        isBroken = false;
    }
}
