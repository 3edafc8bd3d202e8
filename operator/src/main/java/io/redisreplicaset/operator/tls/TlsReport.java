package io.redisreplicaset.operator.tls;

import io.redisreplicaset.operator.api.ConditionStatus;
import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.SetCondition;
import io.redisreplicaset.operator.desired.TlsSetup;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Optional;

/// The `TlsReady` condition, which reports the most urgent problem.
///
/// @param warning the reason of the accompanying warning Event, if any
public record TlsReport(boolean isReady, String reason, String message, Optional<Reason> warning) {
    /// Warn in the last 1/6 of a certificate's lifetime. cert-manager and the operator renew with 1/3 left, so by then
    /// a renewal has failed.
    private static final int EXPIRY_WARNING_DIVISOR = 6;

    /// Builds the report for the `TlsReady` condition.
    ///
    /// @param refusal why the desired certificate is unavailable or invalid
    /// @param given the certificates currently in the data nodes' Secret
    /// @param waiting what a certificate renewal is waiting for, if anything
    /// @param present the TLS settings of the existing pods
    public static TlsReport of(
            Optional<String> refusal,
            Optional<Credentials> given,
            Optional<String> waiting,
            TlsSetup wanted,
            Collection<TlsSetup> present,
            Instant now) {
        if (refusal.isPresent() || given.isEmpty()) {
            String kept = given.map(old -> "; the nodes keep their certificate, which expires at " + old.notAfter())
                    .orElse("; TLS is not enabled on any node until this is fixed");
            return warning(false, Reason.CERTIFICATE_REJECTED, refusal.orElse("There is no certificate") + kept);
        }
        if (waiting.isPresent()) {
            return new TlsReport(false, "Pending", waiting.get(), Optional.empty());
        }
        if (!present.stream().allMatch(wanted::equals)) {
            String message = "Rolling updates are moving the nodes to replicaset-tls "
                    + wanted.mode().directive() + " and tls-auth-clients "
                    + wanted.clientAuth().directive();
            return new TlsReport(false, "Migrating", message, Optional.empty());
        }
        String message =
                nameOfFirstToExpire(given.get()) + " expires at " + given.get().notAfter();
        return now.isAfter(renewalOverdueAt(given.get()))
                ? warning(true, Reason.CERTIFICATE_EXPIRING, message + ", and was not renewed")
                : new TlsReport(true, "CertificateInForce", message, Optional.empty());
    }

    /// The time from which a certificate that is still in use shows that its renewal has failed. A CA that expires
    /// before the leaf is judged by its own lifetime, so that a new leaf does not hide its expiry.
    public static Instant renewalOverdueAt(Credentials credentials) {
        Duration life = Duration.between(Credentials.begin(credentials.firstToExpire()), credentials.notAfter());
        return credentials.notAfter().minus(life.dividedBy(EXPIRY_WARNING_DIVISOR));
    }

    private static String nameOfFirstToExpire(Credentials credentials) {
        X509Certificate first = credentials.firstToExpire();
        return first.equals(credentials.leaf())
                ? "The certificate"
                : "The certificate's CA " + first.getSubjectX500Principal();
    }

    private static TlsReport warning(boolean isReady, Reason reason, String message) {
        return new TlsReport(isReady, reason.word(), message, Optional.of(reason));
    }

    public SetCondition condition(Instant now, long generation) {
        ConditionStatus status = isReady ? ConditionStatus.TRUE : ConditionStatus.FALSE;
        return new SetCondition(
                ConditionType.TLS_READY, status, reason, message, now.truncatedTo(ChronoUnit.SECONDS), generation);
    }
}
