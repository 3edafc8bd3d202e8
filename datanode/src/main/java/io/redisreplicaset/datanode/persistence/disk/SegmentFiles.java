package io.redisreplicaset.datanode.persistence.disk;

import io.netty.buffer.ByteBuf;
import io.redisreplicaset.datanode.replication.backlog.DiskSpace;
import io.redisreplicaset.datanode.replication.backlog.SegmentStore;
import java.io.File;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The segments of the disk backlog, as `backlog-<process id>-<first offset>.resp` in the data directory. They have a
/// disk thread of their own, which alone uses the fields that change.
public final class SegmentFiles implements SegmentStore {
    private static final Pattern NAME = Pattern.compile("backlog-\\d+-\\d+\\.resp");

    private final Supplier<Path> directory;
    private final Supplier<String> aofDirectoryName;
    private final Executor disk;
    private final Executor mainThread;
    private final Map<Long, SegmentFile> files = new HashMap<>();

    /// The segments that could not be created. A later chunk must not become the first of such a segment.
    private final Set<Long> missing = new HashSet<>();

    private @Nullable ByteBuffer buffer;
    private final DirectoryUsage usage = new DirectoryUsage();

    /// @param mainThread runs tasks on the main thread and triggers an event-loop iteration
    public SegmentFiles(
            Supplier<Path> directory, Supplier<String> aofDirectoryName, Executor disk, Executor mainThread) {
        this.directory = directory;
        this.aofDirectoryName = aofDirectoryName;
        this.disk = disk;
        this.mainThread = mainThread;
    }

    /// Deletes all segments in the directory, and blocks meanwhile. Another process that shares the directory keeps its
    /// own, since it has them open.
    public static void removeAll(Path directory) {
        DirectoryUsage.list(directory).filter(SegmentFiles::isSegment).forEach(File::delete);
    }

    @Override
    public void append(long segment, List<ByteBuf> chunk, Consumer<Optional<String>> done) {
        Path parent = directory.get();
        List<ByteBuffer> parts = chunk.stream().map(ByteBuf::nioBuffer).toList();
        run("can't write a segment", done, () -> {
            ByteBuffer bytes = emptyBuffer();
            parts.forEach(bytes::put);
            if (!files.containsKey(segment) && missing.add(segment)) {
                files.put(
                        segment,
                        SegmentFile.create(parent.resolve(
                                "backlog-" + ProcessHandle.current().pid() + "-" + segment + ".resp")));
                missing.remove(segment);
            }
            file(segment).append(bytes.flip());
        });
    }

    @Override
    public void read(long segment, int chunkIndex, ByteBuf target, Consumer<Optional<String>> done) {
        run("can't read a segment", done, () -> {
            ByteBuffer bytes = emptyBuffer();
            file(segment).read(chunkIndex, bytes);
            target.writeBytes(bytes);
        });
    }

    /// A file that cannot be deleted counts as used space until the next start removes it.
    @Override
    public void delete(long segment) {
        run("can't delete a segment", _ -> {}, () -> {
            missing.remove(segment);
            SegmentFile file = files.remove(segment);
            if (file != null) {
                file.delete();
            }
        });
    }

    private SegmentFile file(long segment) throws IOException {
        SegmentFile file = files.get(segment);
        if (file == null) {
            throw new IOException("its file could not be created");
        }
        return file;
    }

    /// Outside the limit on direct buffers, so that the allocation cannot fail when they are full.
    private ByteBuffer emptyBuffer() {
        if (buffer == null) {
            buffer = Arena.global().allocate(CHUNK_BYTES, SegmentFile.ALIGNMENT).asByteBuffer();
        }
        return buffer.clear();
    }

    private void run(String failure, Consumer<Optional<String>> done, DiskWorker.Work work) {
        disk.execute(() -> {
            try {
                work.run();
                mainThread.execute(() -> done.accept(Optional.empty()));
            } catch (IOException refused) {
                mainThread.execute(() -> done.accept(Optional.of(failure + ": " + DiskErrorText.of(refused))));
            }
        });
    }

    @Override
    public void measure(Consumer<DiskSpace> done) {
        Path data = directory.get();
        Path aof = data.resolve(aofDirectoryName.get());
        disk.execute(() -> {
            DiskSpace space = usage.measure(
                    data,
                    aof,
                    files.values().stream().mapToLong(SegmentFile::bytes).sum());
            mainThread.execute(() -> done.accept(space));
        });
    }

    static boolean isSegment(File file) {
        return NAME.matcher(file.getName()).matches();
    }
}
