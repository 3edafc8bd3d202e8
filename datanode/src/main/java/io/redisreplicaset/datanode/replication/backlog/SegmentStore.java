package io.redisreplicaset.datanode.replication.backlog;

import io.netty.buffer.ByteBuf;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// The files of the disk backlog. A segment is a sequence of chunks, and is identified by its first replication offset.
///
/// No call blocks. Operations run in the order of the calls, and their callbacks run on the main thread.
public interface SegmentStore {
    /// The unit of writing, reading and checksums.
    int CHUNK_BYTES = 512 * 1024;

    /// Appends one chunk, and creates the segment if necessary. The caller keeps the buffers until `done`.
    ///
    /// @param done receives the error, or empty on success
    void append(long segment, List<ByteBuf> chunk, Consumer<Optional<String>> done);

    /// Reads one chunk into `target`, and fails unless it is exactly what was written.
    void read(long segment, int chunkIndex, ByteBuf target, Consumer<Optional<String>> done);

    void delete(long segment);

    void measure(Consumer<DiskSpace> done);
}
