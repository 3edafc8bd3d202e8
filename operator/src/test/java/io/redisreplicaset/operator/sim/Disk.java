package io.redisreplicaset.operator.sim;

import io.redisreplicaset.datanode.membership.NodeMeta;
import java.io.IOException;
import java.util.Optional;

/// What outlives a process: `node.meta`, and the last snapshot. It may be slow for a while, or have no room for a
/// snapshot, or take nothing at all.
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

    boolean isSlow(long now) {
        return now < slowUntil;
    }

    /// Asked before anything is written. A full disk still takes a meta, which has its room since the first day.
    ///
    /// @throws IOException it takes nothing at this time
    void requireWritable(long now) throws IOException {
        if (now < readOnlyUntil) {
            throw new IOException(READ_ONLY);
        }
    }

    /// Asked before a snapshot is written.
    ///
    /// @throws IOException it takes none at this time
    void requireRoom(long now) throws IOException {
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

    /// A log takes the place of the snapshot.
    void log(NodeData.Saved end, boolean vouches) {
        save(end);
        logVouches = vouches;
    }

    boolean logVouches() {
        return logVouches;
    }

    /// Its machine has to wait for it: until then no process starts on it.
    void attachesAt(long nanos) {
        attachedAt = nanos;
    }

    long attachedAt() {
        return attachedAt;
    }

    /// The id that names this disk; empty while nothing was written to it.
    String nodeId() {
        return meta.map(NodeMeta::nodeId).orElse("");
    }

    long promisedEpoch() {
        return meta.map(NodeMeta::promisedEpoch).orElse(0L);
    }
}
