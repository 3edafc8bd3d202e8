package io.redisreplicaset.operator.transfer;

import com.exceptionfactory.jagged.FileKey;
import com.exceptionfactory.jagged.PayloadException;
import com.exceptionfactory.jagged.RecipientStanza;
import com.exceptionfactory.jagged.RecipientStanzaReader;
import com.exceptionfactory.jagged.UnsupportedRecipientStanzaException;
import com.exceptionfactory.jagged.framework.stream.StandardDecryptingChannelFactory;
import java.io.IOException;
import java.io.InputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ReadableByteChannel;
import java.security.GeneralSecurityException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/// The plain content of an encrypted file. It tells a missing key from damage.
final class AgeDecryption extends InputStream {
    private final String path;
    private final ReadableByteChannel plain;

    private AgeDecryption(String path, ReadableByteChannel plain) {
        this.path = path;
        this.plain = plain;
    }

    /// Reads the header.
    static InputStream open(String path, InputStream stored, List<AgeIdentity> identities) throws IOException {
        KeySearch search = new KeySearch(identities);
        try {
            return new AgeDecryption(
                    path,
                    new StandardDecryptingChannelFactory()
                            .newDecryptingChannel(Channels.newChannel(stored), List.of(search)));
        } catch (GeneralSecurityException | PayloadException | BufferUnderflowException | IllegalArgumentException _) {
            List<String> given = identities.stream().map(AgeIdentity::publicKey).toList();
            // A header that names a given key, and still does not open with it, has changed.
            Optional<List<String>> others = search.unmatched.filter(named -> Collections.disjoint(named, given));
            if (others.isPresent()) {
                throw new MissingKeyException(path, others.get(), given);
            }
            throw new DamagedFileException(path + " is damaged: its age header is invalid");
        }
    }

    private static final class KeySearch implements RecipientStanzaReader {
        private final List<AgeIdentity> identities;

        /// The recipients that a well-formed header names, if no identity fits it.
        Optional<List<String>> unmatched = Optional.empty();

        KeySearch(List<AgeIdentity> identities) {
            this.identities = identities;
        }

        @Override
        public FileKey getFileKey(Iterable<RecipientStanza> header) throws GeneralSecurityException {
            for (AgeIdentity identity : identities) {
                try {
                    return identity.stanzaReader().getFileKey(header);
                } catch (UnsupportedRecipientStanzaException _) {
                    // The next identity may fit.
                }
            }
            unmatched = Optional.of(AgeRecipient.namedIn(header));
            throw new UnsupportedRecipientStanzaException("no identity fits");
        }
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] into, int from, int length) throws IOException {
        try {
            return plain.read(ByteBuffer.wrap(into, from, length));
        } catch (PayloadException _) {
            throw new DamagedFileException(path + " is damaged: its ciphertext is truncated or has changed");
        }
    }

    @Override
    public void close() throws IOException {
        plain.close();
    }
}
