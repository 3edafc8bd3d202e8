package io.redisreplicaset.datanode.persistence.disk;

import org.jspecify.annotations.Nullable;

/// The bytes of a snapshot on their way in, from wherever they come: one who takes them takes block after block.
public interface SnapshotBlocks {
    /// The next block, which stays as it is until another one is taken; null where none is there yet, or no more comes.
    byte @Nullable [] next();

    /// Whether [#next] has one now.
    boolean hasBlock();

    /// Whether the last block was taken.
    boolean isOver();

    /// Why no more comes before the end; null where that is not so.
    @Nullable
    String failure();

    /// No more is wanted.
    void close();
}
