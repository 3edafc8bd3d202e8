package io.redisreplicaset.datanode.persistence.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A new AOF base file, which a snapshot job writes under a temporary name. [AofDirectory#rebase] activates it.
public final class AofBase implements SnapshotTarget {
    /// With `aof-rewrite-incremental-fsync`, a rewrite fsyncs after this many bytes. Otherwise its unflushed data
    /// would pile up and delay the fsyncs of the live AOF.
    private static final long BYTES_PER_SYNC = 4 * 1024 * 1024;

    /// The maximum size of one write, because Java copies each into a direct buffer that it then caches.
    private static final int BYTES_PER_WRITE = 512 * 1024;

    private final Volume volume;
    private final Path directory;
    private final Path temporary;
    private final boolean syncsInSteps;

    private Volume.@Nullable OpenFile file;
    private long length;
    private long syncedLength;

    AofBase(Volume volume, Path directory, Path temporary, boolean syncsInSteps) {
        this.volume = volume;
        this.directory = directory;
        this.temporary = temporary;
        this.syncsInSteps = syncsInSteps;
    }

    Path temporary() {
        return temporary;
    }

    @Override
    public void begin() throws IOException {
        volume.makeDirectory(directory);
        volume.remove(temporary);
        file = volume.open(temporary);
    }

    @Override
    public void write(byte[] bytes, int count) throws IOException {
        Volume.OpenFile open = Objects.requireNonNull(file);
        for (int at = 0; at < count; at += BYTES_PER_WRITE) {
            open.write(ByteBuffer.wrap(bytes, at, Math.min(BYTES_PER_WRITE, count - at)), length + at);
        }
        length += count;
        if (syncsInSteps && length - syncedLength >= BYTES_PER_SYNC) {
            open.sync();
            syncedLength = length;
        }
    }

    @Override
    public void end() throws IOException {
        Volume.OpenFile open = Objects.requireNonNull(file);
        open.sync();
        open.close();
    }

    @Override
    public void discard() {
        if (file != null) {
            file.close();
        }
        remove();
    }

    /// Deletes the temporary file, unless it has become the active base. Safe on any thread that may block on I/O.
    public void remove() {
        try {
            volume.remove(temporary);
        } catch (IOException stays) {
            // Ignore the failure: the next startup deletes leftover temporary files.
        }
    }
}
