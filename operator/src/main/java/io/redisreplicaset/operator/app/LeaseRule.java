package io.redisreplicaset.operator.app;

import io.fabric8.kubernetes.api.model.coordination.v1.LeaseSpec;
import io.redisreplicaset.operator.reconcile.Takeover;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Decides whether this process may write the lease. Pure, apart from remembering when the lease last changed.
///
/// The holder's silence is measured on this process's monotonic clock, so the clocks of two machines are never
/// compared.
final class LeaseRule {
    /// The holder counts as unresponsive after this long without a renewal. It normally renews every second.
    static final Duration SILENT_AFTER = Duration.ofSeconds(2);

    /// After losing the Lease, an operator waits this long before taking it from a holder that still renews it.
    /// Otherwise, if neither can start a needed failover, they would take it from each other every second.
    static final Duration COOLDOWN = Duration.ofSeconds(10);

    private final String identity;
    private @Nullable LeaseSpec seen;
    private Instant changedAt = Instant.MIN;
    private Instant cooldownEnds = Instant.MIN;

    LeaseRule(String identity) {
        this.identity = identity;
    }

    /// Decides whether this process may take or renew the Lease.
    ///
    /// @param lease the Lease as just read from the API server
    /// @return the reason why it may, or empty if the current holder keeps the Lease
    Optional<String> claim(LeaseSpec lease, Takeover takeover, Instant now) {
        String holder = Objects.requireNonNullElse(lease.getHolderIdentity(), "");
        if (!lease.equals(seen)) {
            if (seen != null && identity.equals(seen.getHolderIdentity()) && !identity.equals(holder)) {
                cooldownEnds = now.plus(COOLDOWN);
            }
            seen = lease;
            changedAt = now;
        }
        if (holder.isEmpty() || holder.equals(identity)) {
            return Optional.of("no other operator holds it");
        }
        Duration silence = Duration.between(changedAt, now);
        if (silence.toSeconds() >= Objects.requireNonNullElse(lease.getLeaseDurationSeconds(), 0)) {
            return Optional.of(holder + " let it expire");
        }
        if (takeover != Takeover.AT_EXPIRY && silence.compareTo(SILENT_AFTER) >= 0) {
            return Optional.of(holder + " has stopped renewing it and a set needs an operator");
        }
        return takeover == Takeover.NOW && !now.isBefore(cooldownEnds)
                ? Optional.of(holder + " has not begun a failover that is due")
                : Optional.empty();
    }

    /// Records a lease update made by this process.
    void wrote(LeaseSpec lease) {
        seen = lease;
    }
}
