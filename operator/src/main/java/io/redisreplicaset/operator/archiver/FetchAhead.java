package io.redisreplicaset.operator.archiver;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;

/// Downloads files into memory before their turn, and passes them to their readers in order. Not thread-safe.
final class FetchAhead implements AutoCloseable {
    /// A larger file is streamed in its turn. Its transfer takes longer than a round trip anyway.
    static final long MAX_FILE_BYTES = RequestPipeline.MAX_HELD_BYTES / 4;

    /// A file's stored bytes.
    interface Source {
        /// @throws io.redisreplicaset.operator.transfer.DamagedFileException if the file is missing
        InputStream open() throws IOException;
    }

    /// Reads a file in its turn. If it does not open the file, a failed download has no effect.
    interface Reader {
        void read(Source file) throws IOException;
    }

    private final StreamDirectory directory;
    private final RequestPipeline pipeline = new RequestPipeline();

    FetchAhead(StreamDirectory directory) {
        this.directory = directory;
    }

    /// Queues a file. The readers of earlier files may run meanwhile.
    ///
    /// @param listedBytes its size in the listing. A file that has grown since then is streamed
    void add(String name, long listedBytes, Reader reader) throws IOException {
        if (listedBytes > MAX_FILE_BYTES) {
            then(() -> reader.read(() -> directory.read(name)));
            return;
        }
        pipeline.add(
                listedBytes,
                () -> download(name, (int) listedBytes),
                download -> reader.read(() -> {
                    Optional<InputStream> held = download.reply();
                    return held.isPresent() ? held.get() : directory.read(name);
                }));
    }

    private Optional<InputStream> download(String name, int maxBytes) throws IOException {
        try (InputStream in = directory.read(name)) {
            byte[] content = new byte[maxBytes];
            int length = in.readNBytes(content, 0, maxBytes);
            return in.read() < 0 ? Optional.of(new ByteArrayInputStream(content, 0, length)) : Optional.empty();
        }
    }

    interface Step {
        void run() throws IOException;
    }

    /// Queues a step that runs after the readers of all earlier files.
    void then(Step step) throws IOException {
        pipeline.add(0, () -> step, _ -> step.run());
    }

    /// Runs all remaining readers.
    void finish() throws IOException {
        pipeline.finish();
    }

    @Override
    public void close() {
        pipeline.close();
    }
}
