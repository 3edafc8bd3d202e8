package io.redisreplicaset.operator.archiver;

import java.io.IOException;
import java.io.OutputStream;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;

/// Compresses a segment fast enough to keep up with a busy master: at the lowest level, and not at all once its values
/// prove to be compressed or encrypted already.
final class FastGzip extends GZIPOutputStream {
    private static final int BUFFER_BYTES = 64 * 1024;
    private static final long SAMPLE_BYTES = 256 * 1024;
    private static final double MAX_USEFUL_RATIO = 0.9;

    FastGzip(OutputStream out) throws IOException {
        super(out, BUFFER_BYTES);
        def.setLevel(Deflater.BEST_SPEED);
    }

    @Override
    public synchronized void write(byte[] bytes, int offset, int length) throws IOException {
        if (def.getBytesRead() >= SAMPLE_BYTES && def.getBytesWritten() > MAX_USEFUL_RATIO * def.getBytesRead()) {
            def.setLevel(Deflater.NO_COMPRESSION);
            // zlib takes the new level only in a call whose output fits the buffer, so make one without input.
            deflate();
        }
        super.write(bytes, offset, length);
    }
}
