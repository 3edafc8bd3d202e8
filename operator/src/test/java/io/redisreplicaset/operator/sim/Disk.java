package io.redisreplicaset.operator.sim;

import io.redisreplicaset.datanode.membership.NodeMeta;
import java.io.IOException;
import java.util.Optional;

/// A simulated disk with `node.meta` and the last snapshot, which survive a restart. It can be temporarily slow, too
/// full for a snapshot, or read-only.
final class Disk {
    private static final String FULL = "No space left on device";
    private static final String READ_ONLY = "Read-only file system";

    private long slowUntil;
    private long fullUntil;
    private long readOnlyUntil;
    private Optional<NodeMeta> meta = Optional.empty();
    private Optional<NodeData.Saved> saved = Optional.empty();
    private long attachedAt;
    private boolean logVouches;

    void isSlowUntil(long time) {
        slowUntil = time;
    }

    void isFullUntil(long time) {
        fullUntil = time;
    }

    void isReadOnlyUntil(long time) {
        readOnlyUntil = time;
    }

    void repair() {
        slowUntil = 0;
        fullUntil = 0;
        readOnlyUntil = 0;
    }

    boolean isSlow(long now) {
        return now < slowUntil;
    }

    /// Called before every write. A full disk still accepts `node.meta`, whose space is preallocated.
    ///
    /// @throws IOException if the disk is read-only
    void requireWritable(long now) throws IOException {
        if (now < readOnlyUntil) {
            throw new IOException(READ_ONLY);
        }
    }

    /// Called before a snapshot is written.
    ///
    /// @throws IOException if the disk is full or read-only
    void requireFreeSpace(long now) throws IOException {
        requireWritable(now);
        if (now < fullUntil) {
            throw new IOException(FULL);
        }
    }

    Optional<NodeMeta> meta() {
        return meta;
    }

    void write(NodeMeta newMeta) {
        meta = Optional.of(newMeta);
    }

    Optional<NodeData.Saved> saved() {
        return saved;
    }

    void save(NodeData.Saved snapshot) {
        saved = Optional.of(snapshot);
    }

    /// Stores the AOF's content in place of the snapshot.
    void log(NodeData.Saved end, boolean vouches) {
        save(end);
        logVouches = vouches;
    }

    boolean logVouches() {
        return logVouches;
    }

    /// Sets the time at which the volume attaches. No process starts on it before then.
    void attachesAt(long nanos) {
        attachedAt = nanos;
    }

    long attachedAt() {
        return attachedAt;
    }

    /// The node id stored on this disk, or an empty string before the first write.
    String nodeId() {
        return meta.map(NodeMeta::nodeId).orElse("");
    }

    long promisedEpoch() {
        return meta.map(NodeMeta::promisedEpoch).orElse(0L);
    }
}
