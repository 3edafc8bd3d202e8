package io.redisreplicaset.operator.tls;

import io.redisreplicaset.operator.desired.TlsSecret;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.CertPathBuilder;
import java.security.cert.CertStore;
import java.security.cert.CertificateParsingException;
import java.security.cert.CollectionCertStoreParameters;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.PKIXCertPathBuilderResult;
import java.security.cert.TrustAnchor;
import java.security.cert.X509CertSelector;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/// The TLS certificate, key and trusted CAs shared by a set's data nodes and by the operator's connections to them.
///
/// @param chain the leaf certificate, followed by intermediate CAs
/// @param authorities the trusted CAs
public record Credentials(List<X509Certificate> chain, PrivateKey key, List<X509Certificate> authorities) {
    private static final String SERVER_AUTH = "1.3.6.1.5.5.7.3.1";
    private static final String CLIENT_AUTH = "1.3.6.1.5.5.7.3.2";

    public Credentials {
        chain = List.copyOf(chain);
        authorities = authorities.stream().distinct().toList();
    }

    /// Parses the output of [#files] without validating the certificates.
    ///
    /// @param secret the Secret's name, for error messages
    public static Credentials read(String secret, Map<String, String> files) throws InvalidTlsSecretException {
        return new Credentials(
                Pem.certificates(secret + "[" + TlsSecret.CERTIFICATE + "]", files.get(TlsSecret.CERTIFICATE)),
                Pem.key(secret + "[" + TlsSecret.KEY + "]", files.get(TlsSecret.KEY)),
                Pem.certificates(secret + "[" + TlsSecret.AUTHORITIES + "]", files.get(TlsSecret.AUTHORITIES)));
    }

    /// Creates credentials for both ends of a loopback connection, from a new CA whose key is discarded.
    public static Credentials throwaway(Instant now, Duration life, SecureRandom random) {
        String name = "localhost";
        return CertificateAuthority.create(name, now, life, random)
                .issue(name, List.of(name, TlsSecret.IP_PREFIX + "127.0.0.1"), now, life, random);
    }

    public Map<String, String> files() {
        return Map.of(
                TlsSecret.CERTIFICATE, Pem.of(chain),
                TlsSecret.KEY, Pem.of(key),
                TlsSecret.AUTHORITIES, Pem.of(authorities),
                TlsSecret.TRUSTED, Pem.of(trusted()));
    }

    /// Returns the certificates to trust: the CAs and the data nodes' own certificate. Java accepts a directly
    /// trusted certificate even after it expires, so a missed renewal cannot break failover. This is safe because
    /// only a peer with this replica set's private key can present it.
    private List<X509Certificate> trusted() {
        return Stream.concat(authorities.stream(), Stream.of(leaf())).distinct().toList();
    }

    public X509Certificate leaf() {
        return chain.getFirst();
    }

    public Credentials trusting(List<X509Certificate> others) {
        return new Credentials(chain, key, others);
    }

    /// Validates the certificate chain as the data nodes do (RFC 5280 section 6). Returns the trusted CA at its
    /// root, or empty if the chain is invalid.
    Optional<X509Certificate> anchor(Instant at) {
        Set<TrustAnchor> anchors = authorities.stream()
                .filter(authority -> end(authority).isAfter(at))
                .map(authority -> new TrustAnchor(authority, null))
                .collect(Collectors.toSet());
        X509CertSelector target = new X509CertSelector();
        target.setCertificate(leaf());
        try {
            PKIXBuilderParameters parameters = new PKIXBuilderParameters(anchors, target);
            parameters.setRevocationEnabled(false);
            parameters.setDate(Date.from(at));
            parameters.addCertStore(CertStore.getInstance("Collection", new CollectionCertStoreParameters(chain)));
            var path = (PKIXCertPathBuilderResult)
                    CertPathBuilder.getInstance("PKIX").build(parameters);
            return Optional.of(path.getTrustAnchor().getTrustedCert());
        } catch (GeneralSecurityException noPath) {
            return Optional.empty();
        }
    }

    public boolean isValid(Instant at) {
        return end(leaf()).isAfter(at) && anchor(at).isPresent();
    }

    /// Returns the earliest expiry among the leaf, its intermediates and its CA.
    public Instant notAfter() {
        return end(firstToExpire());
    }

    /// A CA precedes a certificate that expires with it, since some issuers shorten their certificates to that time.
    X509Certificate firstToExpire() {
        Comparator<X509Certificate> byExpiry = Comparator.comparing(Credentials::end);
        Optional<X509Certificate> issuer = authorities.stream()
                .filter(authority -> authority
                        .getSubjectX500Principal()
                        .equals(chain.getLast().getIssuerX500Principal()))
                .max(byExpiry);
        return Stream.concat(issuer.stream(), chain.reversed().stream())
                .min(byExpiry)
                .orElseThrow();
    }

    boolean servesServers() {
        return allows(SERVER_AUTH);
    }

    /// Whether the certificate allows client authentication. With mutual TLS, data nodes and the operator present it as
    /// clients.
    public boolean servesClients() {
        return allows(CLIENT_AUTH);
    }

    private boolean allows(String purpose) {
        try {
            List<String> purposes = leaf().getExtendedKeyUsage();
            return purposes == null || purposes.contains(purpose);
        } catch (CertificateParsingException unreadable) {
            return false;
        }
    }

    /// Creates an SSLContext for connecting to data nodes.
    public SSLContext context() {
        return ClientTls.context(Optional.of(new ClientTls.Identity(chain, key)), trusted());
    }

    static Instant begin(X509Certificate certificate) {
        return certificate.getNotBefore().toInstant();
    }

    static Instant end(X509Certificate certificate) {
        return certificate.getNotAfter().toInstant();
    }

    /// Omits the private key.
    @Override
    public String toString() {
        return "Credentials[" + Pem.fingerprint(leaf()) + "]";
    }
}
