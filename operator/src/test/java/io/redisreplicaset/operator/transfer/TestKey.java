package io.redisreplicaset.operator.transfer;

import com.exceptionfactory.jagged.x25519.X25519KeyPairGenerator;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.util.List;

/// A new age key pair.
public record TestKey(String publicKey, String privateKey) {
    public static TestKey generate() {
        try {
            KeyPair pair = new X25519KeyPairGenerator().generateKeyPair();
            return new TestKey(
                    pair.getPublic().toString(), new String(pair.getPrivate().getEncoded(), StandardCharsets.US_ASCII));
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /// The text that `age-keygen` writes.
    public String fileText() {
        return "# created: 2027-01-04T10:00:00Z\n# public key: " + publicKey + "\n" + privateKey + "\n";
    }

    public Path saveTo(Path file) throws IOException {
        return Files.writeString(file, fileText());
    }

    public AgeKeys writer() {
        return new AgeKeys(List.of(new AgeRecipient(publicKey)), List.of());
    }

    public AgeKeys reader() throws GeneralSecurityException {
        return new AgeKeys(List.of(), List.of(new AgeIdentity(privateKey)));
    }
}
