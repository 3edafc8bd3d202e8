package io.redisreplicaset.operator.transfer;

import com.azure.core.util.BinaryData;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;

/// The body of an upload to Azure. The HTTP client keeps finished requests reachable, so closing this frees the
/// bytes.
final class AzureBlock implements AutoCloseable {
    private static final class Bytes extends ByteArrayInputStream {
        Bytes(byte[] content) {
            super(content);
        }

        synchronized void release() {
            buf = new byte[0];
            count = 0;
        }
    }

    private final Bytes bytes;
    private final byte[] md5;

    private AzureBlock(UploadPart.OnHeap part) {
        bytes = new Bytes(part.array());
        md5 = part.md5();
    }

    static AzureBlock read(InputStream content, long from, long fileBytes) throws IOException {
        return new AzureBlock(
                UploadPart.OnHeap.read(content, UploadPart.Range.of(from, UploadPart.HEAP_BYTES, fileBytes)));
    }

    /// The SDK resets the stream for a retry.
    BinaryData body() {
        return BinaryData.fromStream(bytes, (long) bytes.available());
    }

    byte[] md5() {
        return md5;
    }

    @Override
    public void close() {
        bytes.release();
    }
}
