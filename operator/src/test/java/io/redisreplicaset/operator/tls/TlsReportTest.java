package io.redisreplicaset.operator.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.ClientAuth;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.TlsMode;
import io.redisreplicaset.operator.desired.TlsSetup;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class TlsReportTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final TlsSetup WANTED = new TlsSetup(TlsMode.REQUIRED, ClientAuth.NONE);

    private final Optional<Credentials> given = Optional.of(new TestCertificates(NOW).issue());

    private TlsReport onDay(int day, Optional<String> waiting, TlsSetup present) {
        return TlsReport.of(Optional.empty(), given, waiting, WANTED, List.of(present), NOW.plus(Duration.ofDays(day)));
    }

    @Test
    void a_rejected_certificate_is_reported_with_the_expiry_of_the_current_one() {
        TlsReport report = TlsReport.of(Optional.of("why"), given, Optional.empty(), WANTED, List.of(), NOW);

        assertThat(report.isReady()).isFalse();
        assertThat(report.warning()).contains(Reason.CERTIFICATE_REJECTED);
        assertThat(report.message())
                .isEqualTo("why; the nodes keep their certificate, which expires at 2026-04-01T00:00:00Z");
    }

    @Test
    void tls_is_ready_when_all_nodes_have_the_certificate_and_the_desired_mode() {
        assertThat(onDay(0, Optional.of("cache-1"), WANTED).reason()).isEqualTo("Pending");
        assertThat(onDay(0, Optional.empty(), TlsSetup.PLAIN).reason()).isEqualTo("Migrating");
        assertThat(onDay(0, Optional.empty(), WANTED).isReady()).isTrue();
    }

    @Test
    void warns_in_the_last_sixth_of_the_certificate_lifetime() {
        assertThat(onDay(74, Optional.empty(), WANTED).warning()).isEmpty();
        assertThat(onDay(75, Optional.empty(), WANTED).warning()).contains(Reason.CERTIFICATE_EXPIRING);
    }

    /// Some issuers end a certificate together with its CA.
    @ParameterizedTest
    @ValueSource(ints = {3, 90})
    void a_renewal_shortly_before_the_ca_expires_keeps_the_warning_and_names_the_ca(int leafDays) {
        CertificateAuthority ca =
                CertificateAuthority.create("theirs", NOW, Duration.ofDays(1_000), TestCertificates.RANDOM);
        Instant renewal = ca.end().minus(Duration.ofDays(3));
        Credentials renewed =
                ca.issue("cache", List.of("cache"), renewal, Duration.ofDays(leafDays), TestCertificates.RANDOM);

        TlsReport report =
                TlsReport.of(Optional.empty(), Optional.of(renewed), Optional.empty(), WANTED, List.of(), renewal);

        assertThat(report.warning()).contains(Reason.CERTIFICATE_EXPIRING);
        assertThat(report.message())
                .isEqualTo("The certificate's CA " + ca.certificate().getSubjectX500Principal() + " expires at "
                        + ca.end() + ", and was not renewed");
    }
}
