package io.redisreplicaset.operator.transfer;

import com.exceptionfactory.jagged.RecipientStanza;
import com.exceptionfactory.jagged.RecipientStanzaWriter;
import com.exceptionfactory.jagged.x25519.X25519RecipientStanzaWriterFactory;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.stream.StreamSupport;

/// An age public key.
///
/// @param key in lower case, such as `age1…`
public record AgeRecipient(String key) {
    /// An X25519 stanza does not say whose it is, so each file also gets a stanza of this type with the public key.
    /// It lets an error name the missing key. Other age programs ignore a stanza whose type they do not know.
    private static final String NAME_STANZA = "rrs-recipient";

    private record NameStanza(String key) implements RecipientStanza {
        @Override
        public String getType() {
            return NAME_STANZA;
        }

        @Override
        public List<String> getArguments() {
            return List.of(key);
        }

        @Override
        public byte[] getBody() {
            return new byte[0];
        }
    }

    List<RecipientStanzaWriter> stanzaWriters() throws GeneralSecurityException {
        return List.of(
                X25519RecipientStanzaWriterFactory.newRecipientStanzaWriter(key), _ -> List.of(new NameStanza(key)));
    }

    /// The public keys that a file's header names; empty for a file that another program has encrypted.
    static List<String> namedIn(Iterable<RecipientStanza> header) {
        return StreamSupport.stream(header.spliterator(), false)
                .filter(stanza -> stanza.getType().equals(NAME_STANZA))
                .flatMap(stanza -> stanza.getArguments().stream())
                .toList();
    }
}
