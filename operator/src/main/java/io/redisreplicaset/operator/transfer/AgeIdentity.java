package io.redisreplicaset.operator.transfer;

import com.exceptionfactory.jagged.RecipientStanzaReader;
import com.exceptionfactory.jagged.bech32.Bech32;
import com.exceptionfactory.jagged.x25519.X25519RecipientStanzaReaderFactory;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.spec.NamedParameterSpec;
import java.security.spec.XECPrivateKeySpec;
import java.security.spec.XECPublicKeySpec;
import javax.crypto.KeyAgreement;

/// An age private key. No method reveals it.
public final class AgeIdentity {
    private static final String ALGORITHM = "X25519";
    private static final BigInteger BASE_POINT = BigInteger.valueOf(9);

    private final String secret;
    private final String publicKey;

    /// @param secret in upper case, such as `AGE-SECRET-KEY-1…`
    /// @throws IllegalArgumentException if its checksum is wrong
    AgeIdentity(String secret) throws GeneralSecurityException {
        this.secret = secret;
        KeyFactory keys = KeyFactory.getInstance(ALGORITHM);
        KeyAgreement product = KeyAgreement.getInstance(ALGORITHM);
        byte[] scalar = Bech32.getDecoder().decode(secret).getData();
        product.init(keys.generatePrivate(new XECPrivateKeySpec(NamedParameterSpec.X25519, scalar)));
        product.doPhase(keys.generatePublic(new XECPublicKeySpec(NamedParameterSpec.X25519, BASE_POINT)), true);
        publicKey = Bech32.getEncoder().encode("age", product.generateSecret()).toString();
    }

    String publicKey() {
        return publicKey;
    }

    RecipientStanzaReader stanzaReader() throws GeneralSecurityException {
        return X25519RecipientStanzaReaderFactory.newRecipientStanzaReader(secret);
    }
}
