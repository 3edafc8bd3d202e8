package io.redisreplicaset.operator.tls;

import static io.redisreplicaset.operator.tls.TestCertificates.RANDOM;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ManagedCasTest {
    private static final Instant BEGIN = Instant.parse("2026-01-01T00:00:00Z");
    private static final List<String> NAMES = List.of("cache", "*.cache-nodes.shop.svc");

    private ManagedCas authorities = ManagedCas.NONE;
    private Optional<Credentials> present = Optional.empty();

    private static Instant day(int day) {
        return BEGIN.plus(Duration.ofDays(day));
    }

    /// Reconciles the certificates on the given day, like an operator whose only state is the Secrets.
    private Credentials reconcileOn(int day, List<String> names) throws InvalidTlsSecretException {
        authorities =
                ManagedCas.read("ca", authorities.at(day(day), "cache", RANDOM).files());
        Credentials next = authorities.credentials(present, "cache", names, List.of(), day(day), RANDOM);
        present = Optional.of(Credentials.read("nodes", next.files()));
        return next;
    }

    private Credentials reconcileOn(int day) throws InvalidTlsSecretException {
        return reconcileOn(day, NAMES);
    }

    @Test
    void a_generated_certificate_passes_the_validation_for_user_certificates() throws InvalidTlsSecretException {
        Credentials made = reconcileOn(0);

        assertThat(CertificateRules.credentials("own", Optional.of(made.files()), List.of(), true, BEGIN))
                .isEqualTo(made);
        assertThat(made.files().values()).doesNotContain(authorities.files().get("ca.key"));
    }

    @Test
    void a_certificate_is_renewed_when_a_third_of_its_lifetime_remains() throws InvalidTlsSecretException {
        Credentials first = reconcileOn(0);

        assertThat(reconcileOn(59)).isEqualTo(first);
        Credentials second = reconcileOn(60);
        assertThat(second.notAfter()).isEqualTo(day(150));
        assertThat(second.key()).isNotEqualTo(first.key());
        assertThat(second.authorities()).isEqualTo(first.authorities());
    }

    @Test
    void changed_dns_names_cause_a_new_certificate() throws InvalidTlsSecretException {
        Credentials first = reconcileOn(0);

        assertThat(reconcileOn(1, List.of("cache")).leaf()).isNotEqualTo(first.leaf());
    }

    @Test
    void a_new_ca_is_in_the_trust_bundle_for_half_a_year_before_it_signs_certificates()
            throws InvalidTlsSecretException {
        X509Certificate first = reconcileOn(0).authorities().getFirst();

        assertThat(reconcileOn(3_284).authorities()).containsExactly(first);
        X509Certificate second = reconcileOn(3_285).authorities().getLast();
        assertThat(second).isNotEqualTo(first);
        assertThat(reconcileOn(3_464).anchor(day(3_464))).contains(first);
        assertThat(reconcileOn(3_465).anchor(day(3_465))).contains(second);
        assertThat(reconcileOn(3_649).authorities()).containsExactly(first, second);
        assertThat(reconcileOn(3_650).authorities()).containsExactly(second);
    }

    @Test
    void a_late_renewal_issues_no_certificate_that_outlives_its_ca() throws InvalidTlsSecretException {
        reconcileOn(0);

        assertThat(reconcileOn(3_640).notAfter()).isEqualTo(day(3_730));
        assertThat(reconcileOn(20_000).notAfter()).isEqualTo(day(20_090));
    }

    @Test
    void a_ca_without_its_key_is_refused_and_not_replaced() throws InvalidTlsSecretException {
        Credentials made = reconcileOn(0);
        Map<String, String> files = new HashMap<>(authorities.files());
        files.put("ca.key", Pem.of(made.key()));

        assertThatThrownBy(() -> ManagedCas.read("cache-tls-ca", files))
                .hasMessage("cache-tls-ca[ca.key]: expected the key of ca.crt, got another key");
    }
}
