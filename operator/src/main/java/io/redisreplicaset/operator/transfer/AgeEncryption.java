package io.redisreplicaset.operator.transfer;

import com.exceptionfactory.jagged.RecipientStanzaWriter;
import com.exceptionfactory.jagged.framework.stream.StandardEncryptingChannelFactory;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;

/// The ciphertext of a stream whose length is known, so that a store can be told the file's size in advance.
final class AgeEncryption extends InputStream {
    private static final int CHUNK_BYTES = 64 * 1024;
    private static final int TAG_BYTES = 16;

    private final InputStream plain;
    private final long plainBytes;
    private final long totalBytes;
    private final byte[] chunk = new byte[CHUNK_BYTES];
    private final ByteArrayOutputStream produced = new ByteArrayOutputStream();
    private final OutputStream cipher;
    private InputStream unread = InputStream.nullInputStream();
    private long consumedBytes;
    private boolean isComplete;

    AgeEncryption(InputStream plain, long plainBytes, List<AgeRecipient> recipients) throws IOException {
        this.plain = plain;
        this.plainBytes = plainBytes;
        cipher = into(produced, recipients);
        long headerBytes = produced.size();
        totalBytes = headerBytes + plainBytes + TAG_BYTES * Math.max(1, Math.ceilDiv(plainBytes, CHUNK_BYTES));
    }

    /// Writes the header to `stored`, and returns the stream that takes the plain content.
    static OutputStream into(OutputStream stored, List<AgeRecipient> recipients) throws IOException {
        try {
            List<RecipientStanzaWriter> stanzas = new ArrayList<>();
            for (AgeRecipient recipient : recipients) {
                stanzas.addAll(recipient.stanzaWriters());
            }
            return Channels.newOutputStream(
                    new StandardEncryptingChannelFactory().newEncryptingChannel(Channels.newChannel(stored), stanzas));
        } catch (GeneralSecurityException refused) {
            throw new IOException("cannot encrypt: " + refused.getMessage(), refused);
        }
    }

    long totalBytes() {
        return totalBytes;
    }

    @Override
    public int read() throws IOException {
        return fill() ? unread.read() : -1;
    }

    @Override
    public int read(byte[] into, int from, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        return fill() ? unread.read(into, from, length) : -1;
    }

    /// Returns false at the end of the ciphertext.
    private boolean fill() throws IOException {
        while (unread.available() == 0 && !isComplete) {
            int wanted = (int) Math.min(CHUNK_BYTES, plainBytes - consumedBytes);
            int read = plain.readNBytes(chunk, 0, wanted);
            consumedBytes += read;
            if (read < wanted) {
                throw new EOFException(
                        "the snapshot was truncated after " + consumedBytes + " of " + plainBytes + " bytes");
            }
            cipher.write(chunk, 0, read);
            isComplete = consumedBytes == plainBytes;
            if (isComplete) {
                cipher.close();
            }
            unread = new ByteArrayInputStream(produced.toByteArray());
            produced.reset();
        }
        return unread.available() > 0;
    }
}
