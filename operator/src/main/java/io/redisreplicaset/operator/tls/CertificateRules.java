package io.redisreplicaset.operator.tls;

import io.redisreplicaset.operator.desired.TlsSecret;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/// Validates the user's TLS Secrets. Only certificates and keys that pass are ever mounted in a pod.
public final class CertificateRules {
    private static final String OF_CERTIFICATE = "spec.tls.secretName";
    private static final String OF_AUTHORITIES = "spec.tls.caSecretName";

    private static final Map<String, String> SIGNATURES =
            Map.of("RSA", "SHA256withRSA", "EC", "SHA256withECDSA", "EdDSA", "EdDSA");

    private CertificateRules() {}

    /// Reads and validates the CAs in `spec.tls.caSecretName`.
    ///
    /// @param files the Secret's data; empty if the Secret does not exist
    public static List<X509Certificate> authorities(String secret, Optional<Map<String, String>> files)
            throws InvalidTlsSecretException {
        return certificates(OF_AUTHORITIES, secret, present(OF_AUTHORITIES, secret, files), TlsSecret.AUTHORITIES);
    }

    /// Reads and validates the certificate, key and CAs in `spec.tls.secretName`.
    ///
    /// @param files the Secret's data; empty if the Secret does not exist
    /// @param further the CAs from `spec.tls.caSecretName`
    /// @param needsClientAuth whether any data node requests client certificates, now or under the new spec
    public static Credentials credentials(
            String secret,
            Optional<Map<String, String>> files,
            List<X509Certificate> further,
            boolean needsClientAuth,
            Instant now)
            throws InvalidTlsSecretException {
        Map<String, String> found = present(OF_CERTIFICATE, secret, files);
        List<X509Certificate> chain = certificates(OF_CERTIFICATE, secret, found, TlsSecret.CERTIFICATE);
        String ofKey = field(OF_CERTIFICATE, secret, TlsSecret.KEY);
        PrivateKey key = Pem.key(ofKey, found.get(TlsSecret.KEY));
        if (!isPair(key, chain.getFirst())) {
            throw new InvalidTlsSecretException(
                    ofKey, "the RSA, EC or EdDSA key of " + TlsSecret.CERTIFICATE, "another key");
        }
        List<X509Certificate> authorities = new ArrayList<>();
        if (further.isEmpty() || !found.getOrDefault(TlsSecret.AUTHORITIES, "").isBlank()) {
            authorities.addAll(certificates(OF_CERTIFICATE, secret, found, TlsSecret.AUTHORITIES));
        }
        authorities.addAll(further);
        Credentials credentials = new Credentials(chain, key, authorities);
        validate(field(OF_CERTIFICATE, secret, TlsSecret.CERTIFICATE), credentials, needsClientAuth, now);
        return credentials;
    }

    private static void validate(String field, Credentials credentials, boolean needsClientAuth, Instant now)
            throws InvalidTlsSecretException {
        Instant begin = Credentials.begin(credentials.leaf());
        if (begin.isAfter(now)) {
            throw new InvalidTlsSecretException(
                    field, "a certificate that is valid now", "one that is not valid before " + begin);
        }
        if (!credentials.notAfter().isAfter(now)) {
            throw new InvalidTlsSecretException(
                    field, "a certificate that is valid now", "a chain that expired at " + credentials.notAfter());
        }
        if (!isInOrder(credentials.chain())) {
            throw new InvalidTlsSecretException(
                    field, "each certificate once, and before that of its issuer", "another order");
        }
        if (credentials.anchor(now).isEmpty()) {
            throw new InvalidTlsSecretException(
                    field,
                    "a chain to a CA of " + TlsSecret.AUTHORITIES,
                    "one to " + credentials.chain().getLast().getIssuerX500Principal());
        }
        if (!credentials.servesServers()) {
            throw new InvalidTlsSecretException(field, "the usage 'server auth'", "a certificate without it");
        }
        if (needsClientAuth && !credentials.servesClients()) {
            throw new InvalidTlsSecretException(
                    field, "the usage 'client auth' too, for the links between nodes", "a certificate without it");
        }
    }

    private static boolean isInOrder(List<X509Certificate> chain) {
        return Set.copyOf(chain).size() == chain.size()
                && IntStream.range(1, chain.size())
                        .allMatch(i -> chain.get(i)
                                .getSubjectX500Principal()
                                .equals(chain.get(i - 1).getIssuerX500Principal()));
    }

    static boolean isPair(PrivateKey key, X509Certificate certificate) {
        byte[] text = {1};
        try {
            Signature signature = Signature.getInstance(SIGNATURES.getOrDefault(key.getAlgorithm(), ""));
            signature.initSign(key);
            signature.update(text);
            byte[] signed = signature.sign();
            signature.initVerify(certificate.getPublicKey());
            signature.update(text);
            return signature.verify(signed);
        } catch (GeneralSecurityException ofAnotherKind) {
            return false;
        }
    }

    private static List<X509Certificate> certificates(
            String specField, String secret, Map<String, String> files, String key) throws InvalidTlsSecretException {
        String field = field(specField, secret, key);
        List<X509Certificate> found = Pem.certificates(field, files.get(key));
        if (found.size() > Pem.MAX_CERTIFICATES) {
            throw new InvalidTlsSecretException(
                    field, "at most " + Pem.MAX_CERTIFICATES + " certificates", String.valueOf(found.size()));
        }
        return found;
    }

    private static Map<String, String> present(String specField, String secret, Optional<Map<String, String>> files)
            throws InvalidTlsSecretException {
        return files.orElseThrow(() -> new InvalidTlsSecretException(specField, "a Secret " + secret, "none"));
    }

    private static String field(String specField, String secret, String key) {
        return specField + ": " + secret + "[" + key + "]";
    }
}
