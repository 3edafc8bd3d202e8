package io.redisreplicaset.operator.tls;

import io.redisreplicaset.operator.text.Digests;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.security.PrivateKey;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;
import org.jspecify.annotations.Nullable;

/// Encodes and parses certificates and keys as PEM (RFC 7468).
public final class Pem {
    /// The maximum number of certificates in one PEM file. It is small because data nodes list every trusted CA in
    /// every status reply.
    static final int MAX_CERTIFICATES = 16;

    private static final Base64.Encoder LINES = Base64.getMimeEncoder(64, new byte[] {'\n'});

    private Pem() {}

    /// Parses one or more PEM certificates.
    ///
    /// @param field the origin of the text, for error messages
    public static List<X509Certificate> certificates(String field, @Nullable String text)
            throws InvalidTlsSecretException {
        String wanted = "certificates in PEM";
        if (text == null || text.isBlank()) {
            throw new InvalidTlsSecretException(field, wanted, "nothing");
        }
        try {
            List<X509Certificate> found = CertificateFactory.getInstance("X.509")
                    .generateCertificates(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)))
                    .stream()
                    .map(X509Certificate.class::cast)
                    .toList();
            if (found.isEmpty()) {
                throw new InvalidTlsSecretException(field, wanted, "other text");
            }
            return found;
        } catch (CertificateException unreadable) {
            throw new InvalidTlsSecretException(field, wanted, "other text");
        }
    }

    /// Reads PKCS #8, and the older forms of RSA and EC keys, which cert-manager writes by default.
    static PrivateKey key(String field, @Nullable String text) throws InvalidTlsSecretException {
        String wanted = "a private key in PEM without a passphrase";
        if (text == null || text.isBlank()) {
            throw new InvalidTlsSecretException(field, wanted, "nothing");
        }
        try (PEMParser parser = new PEMParser(new StringReader(text))) {
            // Skip other blocks: OpenSSL writes the EC parameters before the key.
            for (Object block = parser.readObject(); block != null; block = parser.readObject()) {
                if ((block instanceof PEMKeyPair pair ? pair.getPrivateKeyInfo() : block)
                        instanceof PrivateKeyInfo key) {
                    return new JcaPEMKeyConverter().getPrivateKey(key);
                }
            }
        } catch (IOException | IllegalArgumentException | IllegalStateException unreadable) {
            // Drop the parser's message, which may quote the private key.
            throw new InvalidTlsSecretException(field, wanted, "a block that cannot be read");
        }
        throw new InvalidTlsSecretException(field, wanted, "other text");
    }

    public static String of(List<X509Certificate> certificates) {
        return certificates.stream()
                .map(certificate -> block("CERTIFICATE", der(certificate)))
                .collect(Collectors.joining());
    }

    /// Encodes a private key as PKCS #8 PEM.
    static String of(PrivateKey key) {
        return block("PRIVATE KEY", key.getEncoded());
    }

    /// Returns the SHA-256 fingerprint in lower-case hex, as data nodes report it.
    public static String fingerprint(X509Certificate certificate) {
        return Digests.sha256(der(certificate));
    }

    /// Encodes DER as one PEM block.
    public static String block(String label, byte[] der) {
        return "-----BEGIN " + label + "-----\n" + LINES.encodeToString(der) + "\n-----END " + label + "-----\n";
    }

    private static byte[] der(X509Certificate certificate) {
        try {
            return certificate.getEncoded();
        } catch (CertificateEncodingException impossible) {
            throw new IllegalStateException("cannot encode the certificate as DER", impossible);
        }
    }
}
