package io.redisreplicaset.operator.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.StringWriter;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.junit.jupiter.api.Test;

final class CertificateRulesTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final String FIELD = "spec.tls.secretName: mine";

    private final TestCertificates authority = new TestCertificates(NOW);
    private final Credentials good = authority.issue();
    private final Credentials foreign = new TestCertificates(NOW).issue();

    private static Credentials validate(Map<String, String> files, Instant now) throws InvalidTlsSecretException {
        return CertificateRules.credentials("mine", Optional.of(files), List.of(), false, now);
    }

    private Map<String, String> with(String key, String text) {
        Map<String, String> files = new HashMap<>(good.files());
        files.put(key, text);
        return files;
    }

    private void assertRefused(String key, String text, String sentence) {
        assertThatThrownBy(() -> validate(with(key, text), NOW)).hasMessageStartingWith(FIELD + sentence);
    }

    @Test
    void accepts_a_cert_manager_secret() throws InvalidTlsSecretException {
        assertThat(validate(good.files(), NOW)).isEqualTo(good);
    }

    @Test
    void converts_a_pkcs1_rsa_key_to_pkcs8() throws Exception {
        Credentials rsa = authority.issue("RSA", KeyPurposeId.id_kp_serverAuth);
        StringWriter older = new StringWriter();
        try (JcaPEMWriter writer = new JcaPEMWriter(older)) {
            writer.writeObject(rsa.key());
        }
        Map<String, String> files = new HashMap<>(rsa.files());
        files.put("tls.key", older.toString());

        assertThat(older.toString()).contains("BEGIN RSA");
        assertThat(validate(files, NOW).files()).isEqualTo(rsa.files());
    }

    @Test
    void accepts_an_ed25519_key() throws Exception {
        Credentials edwards = authority.issue("Ed25519", KeyPurposeId.id_kp_serverAuth);

        assertThat(validate(edwards.files(), NOW).chain()).isEqualTo(edwards.chain());
    }

    @Test
    void reads_the_ca_from_a_separate_secret() throws InvalidTlsSecretException {
        List<X509Certificate> further = CertificateRules.authorities("ca", Optional.of(good.files()));

        assertThat(CertificateRules.credentials("mine", Optional.of(with("ca.crt", "")), further, true, NOW))
                .isEqualTo(good);
    }

    @Test
    void names_a_secret_that_is_missing() {
        assertThatThrownBy(() -> CertificateRules.credentials("mine", Optional.empty(), List.of(), false, NOW))
                .hasMessage("spec.tls.secretName: expected a Secret mine, got none");
        assertThatThrownBy(() -> CertificateRules.authorities("ca", Optional.empty()))
                .hasMessage("spec.tls.caSecretName: expected a Secret ca, got none");
    }

    @Test
    void names_the_file_that_cannot_be_read() {
        assertRefused("ca.crt", "", "[ca.crt]: expected certificates in PEM, got nothing");
        assertRefused("tls.crt", "hello", "[tls.crt]: expected certificates in PEM, got other text");
        assertRefused("tls.key", "hello", "[tls.key]: expected a private key in PEM without a passphrase, got other");
        assertRefused("ca.crt", Pem.of(good.authorities()).repeat(17), "[ca.crt]: expected at most 16 certificates");
    }

    @Test
    void rejects_a_truncated_private_key() {
        List<String> lines = Pem.of(good.key()).lines().toList();
        String body = String.join("", lines.subList(1, lines.size() - 1));
        for (int length = 0; length < body.length() - 4; length++) {
            String cut = lines.getFirst() + "\n" + body.substring(0, length) + "\n" + lines.getLast() + "\n";
            assertRefused("tls.key", cut, "[tls.key]: expected a private key");
        }
    }

    @Test
    void rejects_a_mismatched_key_ca_or_chain() {
        assertRefused("tls.key", Pem.of(foreign.key()), "[tls.key]: expected the RSA, EC or EdDSA key of tls.crt");
        assertRefused(
                "ca.crt", Pem.of(foreign.authorities()), "[tls.crt]: expected a chain to a CA of ca.crt, got one");
        assertRefused(
                "tls.crt", Pem.of(good.chain()) + Pem.of(foreign.chain()), "[tls.crt]: expected each certificate");
    }

    @Test
    void rejects_a_certificate_outside_its_validity_period() {
        assertThatThrownBy(() -> validate(good.files(), NOW.plus(Duration.ofDays(90))))
                .hasMessageEndingWith("valid now, got a chain that expired at 2026-04-01T00:00:00Z");
        assertThatThrownBy(() -> validate(good.files(), NOW.minus(Duration.ofDays(1))))
                .hasMessageEndingWith("valid now, got one that is not valid before 2025-12-31T23:00:00Z");
    }

    @Test
    void the_client_auth_usage_is_required_only_with_mutual_tls() throws Exception {
        Map<String, String> ofServer =
                authority.issue("EC", KeyPurposeId.id_kp_serverAuth).files();
        Map<String, String> ofClient =
                authority.issue("EC", KeyPurposeId.id_kp_clientAuth).files();

        assertThat(validate(ofServer, NOW).servesClients()).isFalse();
        assertThatThrownBy(() -> CertificateRules.credentials("mine", Optional.of(ofServer), List.of(), true, NOW))
                .hasMessageContaining("expected the usage 'client auth' too");
        assertThatThrownBy(() -> validate(ofClient, NOW)).hasMessageContaining("expected the usage 'server auth'");
    }
}
