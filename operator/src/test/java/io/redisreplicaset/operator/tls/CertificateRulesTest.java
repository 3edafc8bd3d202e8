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
    void takes_what_cert_manager_writes() throws InvalidTlsSecretException {
        assertThat(validate(good.files(), NOW)).isEqualTo(good);
    }

    @Test
    void takes_an_rsa_key_in_its_older_form_and_hands_it_on_as_pkcs8() throws Exception {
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
    void takes_an_ed25519_key() throws Exception {
        Credentials edwards = authority.issue("Ed25519", KeyPurposeId.id_kp_serverAuth);

        assertThat(validate(edwards.files(), NOW).chain()).isEqualTo(edwards.chain());
    }

    @Test
    void takes_the_ca_from_another_secret() throws InvalidTlsSecretException {
        List<X509Certificate> further = CertificateRules.authorities("ca", Optional.of(good.files()));

        assertThat(CertificateRules.credentials("mine", Optional.of(with("ca.crt", "")), further, true, NOW))
                .isEqualTo(good);
    }

    @Test
    void names_a_secret_that_is_missing() {
        assertThatThrownBy(() -> CertificateRules.credentials("mine", Optional.empty(), List.of(), false, NOW))
                .hasMessage("spec.tls.secretName: wanted a Secret mine, got none");
        assertThatThrownBy(() -> CertificateRules.authorities("ca", Optional.empty()))
                .hasMessage("spec.tls.caSecretName: wanted a Secret ca, got none");
    }

    @Test
    void names_the_file_that_cannot_be_read() {
        assertRefused("ca.crt", "", "[ca.crt]: wanted certificates in PEM, got nothing");
        assertRefused("tls.crt", "hello", "[tls.crt]: wanted certificates in PEM, got other text");
        assertRefused("tls.key", "hello", "[tls.key]: wanted a private key in PEM without a passphrase, got other");
        assertRefused("ca.crt", Pem.of(good.authorities()).repeat(17), "[ca.crt]: wanted at most 16 certificates");
    }

    @Test
    void refuses_a_key_that_is_cut_off_anywhere() {
        List<String> lines = Pem.of(good.key()).lines().toList();
        String body = String.join("", lines.subList(1, lines.size() - 1));
        for (int length = 0; length < body.length() - 4; length++) {
            String cut = lines.getFirst() + "\n" + body.substring(0, length) + "\n" + lines.getLast() + "\n";
            assertRefused("tls.key", cut, "[tls.key]: wanted a private key");
        }
    }

    @Test
    void refuses_files_that_do_not_belong_together() {
        assertRefused("tls.key", Pem.of(foreign.key()), "[tls.key]: wanted the RSA, EC or EdDSA key of tls.crt");
        assertRefused("ca.crt", Pem.of(foreign.authorities()), "[tls.crt]: wanted a chain to a CA of ca.crt, got one");
        assertRefused("tls.crt", Pem.of(good.chain()) + Pem.of(foreign.chain()), "[tls.crt]: wanted each certificate");
    }

    @Test
    void refuses_a_certificate_outside_of_its_time() {
        assertThatThrownBy(() -> validate(good.files(), NOW.plus(Duration.ofDays(90))))
                .hasMessageEndingWith("valid now, got a chain that expired at 2026-04-01T00:00:00Z");
        assertThatThrownBy(() -> validate(good.files(), NOW.minus(Duration.ofDays(1))))
                .hasMessageEndingWith("valid now, got one that is not valid before 2025-12-31T23:00:00Z");
    }

    @Test
    void wants_the_usage_of_a_client_only_where_nodes_ask_for_certificates() throws Exception {
        Map<String, String> ofServer =
                authority.issue("EC", KeyPurposeId.id_kp_serverAuth).files();
        Map<String, String> ofClient =
                authority.issue("EC", KeyPurposeId.id_kp_clientAuth).files();

        assertThat(validate(ofServer, NOW).servesClients()).isFalse();
        assertThatThrownBy(() -> CertificateRules.credentials("mine", Optional.of(ofServer), List.of(), true, NOW))
                .hasMessageContaining("wanted the usage 'client auth' too");
        assertThatThrownBy(() -> validate(ofClient, NOW)).hasMessageContaining("wanted the usage 'server auth'");
    }
}
