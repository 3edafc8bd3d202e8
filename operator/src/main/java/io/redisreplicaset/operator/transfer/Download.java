package io.redisreplicaset.operator.transfer;

import io.redisreplicaset.operator.failure.PlainReason;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/// The content of an object. The SDKs retry a request only until its headers arrive, so this stream requests the rest
/// when a body hangs or breaks.
final class Download extends InputStream {
    /// A download may break this often, and once more for each [#BYTES_PER_BREAK] that it has received.
    static final int MAX_BREAKS = 32;

    private static final long BYTES_PER_BREAK = 4 * 1024 * 1024;

    /// The response to a GET.
    ///
    /// @param bytes the Content-Length, or -1
    /// @param isRange whether the status is 206
    /// @param abort drops the connection without reading the rest
    record Body(
            InputStream content,
            long bytes,
            boolean isRange,
            @Nullable String eTag,
            Closeable abort) {}

    interface RangeRequest {
        Body send(String range, @Nullable String eTag) throws IOException;
    }

    private final String location;
    private final RequestLimits limits;
    private final RangeRequest request;
    private final @Nullable String eTag;
    private final long bytes;
    private Body body;
    private long offset;
    private int breaks;

    Download(String location, RequestLimits limits, Body body, RangeRequest request) {
        this.location = location;
        this.limits = limits;
        this.request = request;
        this.eTag = body.eTag();
        this.bytes = body.bytes();
        this.body = body;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] into, int from, int length) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                return readBody(into, from, length);
            } catch (IOException broken) {
                if (broken.getCause() instanceof InterruptedException) {
                    Thread.currentThread().interrupt();
                }
                breaks++;
                if (attempt == RequestLimits.MAX_ATTEMPTS || breaks > MAX_BREAKS + offset / BYTES_PER_BREAK) {
                    throw new IOException(
                            location + ": the download broke after " + offset + " bytes: " + PlainReason.of(broken),
                            broken);
                }
                body.abort().close();
                limits.backOff(attempt);
                resume();
            }
        }
    }

    private int readBody(byte[] into, int from, int length) throws IOException {
        int read = body.content().read(into, from, length);
        if (read < 0 && offset < bytes) {
            throw new EOFException();
        }
        offset += Math.max(read, 0);
        return read;
    }

    private void resume() throws IOException {
        body = request.send("bytes=" + offset + "-", eTag);
        if (offset > 0 && !body.isRange()) {
            body.abort().close();
            throw new IOException(location + ": the server ignored the range that resumes a broken download");
        }
    }

    /// Keeps the connection only after the last byte, because the S3 client's `close` would first read the rest.
    @Override
    public void close() throws IOException {
        if (offset == bytes) {
            body.content().close();
        } else {
            body.abort().close();
        }
    }
}
