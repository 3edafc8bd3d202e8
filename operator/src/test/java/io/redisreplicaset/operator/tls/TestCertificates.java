package io.redisreplicaset.operator.tls;

import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/// A test CA that the operator does not manage.
public final class TestCertificates {
    static final SecureRandom RANDOM = new SecureRandom();

    private final Instant now;
    private final CertificateAuthority authority;

    public TestCertificates(Instant now) {
        this.now = now;
        this.authority = CertificateAuthority.create("theirs", now, Duration.ofDays(1_000), RANDOM);
    }

    /// Issues a new certificate that is valid for 90 days.
    public Credentials issue() {
        return issue("cache");
    }

    public Credentials issue(String host) {
        return authority.issue("cache", List.of(host), now, Duration.ofDays(90), RANDOM);
    }

    /// Issues a certificate with the given key algorithm and a single extended key usage.
    Credentials issue(String algorithm, KeyPurposeId purpose)
            throws GeneralSecurityException, IOException, OperatorCreationException {
        KeyPair keys = KeyPairGenerator.getInstance(algorithm).generateKeyPair();
        var draft = new JcaX509v3CertificateBuilder(
                        authority.certificate(),
                        BigInteger.TWO,
                        Date.from(now.minusSeconds(1)),
                        Date.from(now.plusSeconds(60)),
                        new X500Name("CN=cache"),
                        keys.getPublic())
                .addExtension(Extension.basicConstraints, true, new BasicConstraints(false))
                .addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purpose));
        X509Certificate leaf = new JcaX509CertificateConverter()
                .getCertificate(draft.build(new JcaContentSignerBuilder("SHA256withECDSA").build(authority.key())));
        return new Credentials(List.of(leaf), keys.getPrivate(), List.of(authority.certificate()));
    }
}
