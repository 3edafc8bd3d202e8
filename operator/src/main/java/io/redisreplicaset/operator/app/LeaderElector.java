package io.redisreplicaset.operator.app;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseSpec;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseSpecBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.redisreplicaset.operator.failure.PlainReason;
import io.redisreplicaset.operator.reconcile.Takeover;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Elects a leader among the operator pods through a Lease. The leader reconciles, and the others stand by.
///
/// The Lease only prevents duplicate work. Two active operators are safe, because they share the failover state in the
/// resource's status. So a standby may take the Lease before it expires ([LeaseRule]), and a leader that loses it
/// stands by instead of exiting. The Operator SDK's leader election allows neither.
///
/// The Lease is held under the pod's name, so a restarted container leads again at once.
final class LeaderElector implements AutoCloseable {
    private static final int LEASE_SECONDS = 8;

    /// A leader that has not renewed the lease for this long stops reconciling until a renewal succeeds.
    private static final Duration RENEW_DEADLINE = Duration.ofSeconds(6);

    private static final Duration RENEW_INTERVAL = Duration.ofSeconds(1);

    /// How often a standby reads the lease. Also the retry delay after a failed request.
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    private static final Logger LOG = LoggerFactory.getLogger(LeaderElector.class);

    /// Connects leader election to the operator. The operator reports how urgently it needs the Lease, and is
    /// notified when it gains or loses leadership.
    interface Candidate {
        Takeover takeover();

        void roleChanged(boolean leads);
    }

    private final KubernetesClient client;
    private final String name;
    private final String namespace;
    private final String identity;
    private final InstantSource clock;
    private final LeaseRule rule;
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile Instant leadsUntil = Instant.MIN;
    private volatile @Nullable Thread elector;

    // This field and the next two are confined to the leader-election thread.
    private Instant writeStartedAt = Instant.MIN;
    private boolean wasLeading;
    private String lastFailure = "";

    /// @param clock measures the Lease's timeouts, so it must be monotonic
    LeaderElector(KubernetesClient client, String name, String namespace, String identity, InstantSource clock) {
        this.client = client;
        this.name = name;
        this.namespace = namespace;
        this.identity = identity;
        this.clock = clock;
        this.rule = new LeaseRule(identity);
    }

    boolean leads() {
        return clock.instant().isBefore(leadsUntil);
    }

    void start(Candidate candidate) {
        elector = Thread.ofPlatform().name("leader-election").daemon().start(() -> run(candidate));
    }

    private void run(Candidate candidate) {
        try {
            Duration pause;
            do {
                pause = elect(candidate) ? RENEW_INTERVAL : POLL_INTERVAL;
            } while (!closed.await(pause.toMillis(), TimeUnit.MILLISECONDS));
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        }
    }

    /// Tries to acquire or renew the Lease, and returns whether that succeeded.
    private boolean elect(Candidate candidate) {
        try {
            Optional<String> won = acquire(candidate.takeover());
            lastFailure = "";
            if (won.isEmpty()) {
                leadsUntil = Instant.MIN;
            }
            // If the renewal deadline has passed, report a loss of leadership even if the Lease was renewed just now.
            // The operator has skipped reconciles since that deadline.
            noteLoss(candidate);
            won.ifPresent(why -> lead(candidate, why));
            return leads();
        } catch (RuntimeException failed) {
            String why = PlainReason.of(failed);
            if (!isConflict(failed) && !why.equals(lastFailure) && closed.getCount() > 0) {
                LOG.warn("cannot read or write the lease {}/{}, retrying: {}", namespace, name, why);
            }
            lastFailure = why;
            noteLoss(candidate);
            return false;
        }
    }

    private static boolean isConflict(RuntimeException failed) {
        return failed instanceof KubernetesClientException refused
                && refused.getCode() == HttpURLConnection.HTTP_CONFLICT;
    }

    private void lead(Candidate candidate, String why) {
        leadsUntil = writeStartedAt.plus(RENEW_DEADLINE);
        if (!wasLeading) {
            wasLeading = true;
            LOG.info("{} leads: it took the lease {}/{} because {}", identity, namespace, name, why);
            candidate.roleChanged(true);
        }
    }

    private void noteLoss(Candidate candidate) {
        if (wasLeading && !leads()) {
            wasLeading = false;
            LOG.warn("{} lost the lease {}/{} and stands by", identity, namespace, name);
            candidate.roleChanged(false);
        }
    }

    /// Tries to acquire or renew the Lease.
    ///
    /// @return the reason why this process could take it, for the log; empty if another process holds it
    private Optional<String> acquire(Takeover takeover) {
        Lease present = read();
        LeaseSpec held = specOf(present);
        Optional<String> claim = rule.claim(held, takeover, clock.instant());
        if (claim.isPresent()) {
            LeaseSpec next = heldBy(identity, held);
            writeStartedAt = clock.instant();
            write(present, next);
            rule.wrote(next);
        }
        return claim;
    }

    private static LeaseSpec heldBy(String holder, LeaseSpec before) {
        ZonedDateTime now = ZonedDateTime.now(ZoneOffset.UTC);
        LeaseSpecBuilder next = new LeaseSpecBuilder(before)
                .withHolderIdentity(holder)
                .withLeaseDurationSeconds(LEASE_SECONDS)
                .withRenewTime(now);
        if (!holder.isEmpty() && !holder.equals(before.getHolderIdentity())) {
            Integer transitions = before.getLeaseTransitions();
            next.withAcquireTime(now).withLeaseTransitions(transitions == null ? 0 : transitions + 1);
        }
        return next.build();
    }

    private static LeaseSpec specOf(@Nullable Lease lease) {
        return lease == null || lease.getSpec() == null ? new LeaseSpec() : lease.getSpec();
    }

    private @Nullable Lease read() {
        return client.leases().inNamespace(namespace).withName(name).get();
    }

    /// Creates or updates the Lease. Fails with a conflict if it has changed since it was read.
    private void write(@Nullable Lease present, LeaseSpec next) {
        if (present == null) {
            client.resource(new LeaseBuilder()
                            .withNewMetadata()
                            .withNamespace(namespace)
                            .withName(name)
                            .endMetadata()
                            .withSpec(next)
                            .build())
                    .create();
        } else {
            client.resource(new LeaseBuilder(present).withSpec(next).build()).update();
        }
    }

    /// Releases the lease, so that a standby leads at once. Call it after the reconciles have stopped.
    @Override
    public void close() {
        Thread running = elector;
        if (running == null || closed.getCount() == 0) {
            return;
        }
        closed.countDown();
        try {
            // Wait for the election thread first: a renewal in flight would conflict with releasing the Lease.
            if (running.join(RENEW_INTERVAL) && leads()) {
                release();
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        } catch (KubernetesClientException failed) {
            LOG.warn("the lease {}/{} was not released and will expire: {}", namespace, name, PlainReason.of(failed));
        }
        leadsUntil = Instant.MIN;
    }

    private void release() {
        Lease present = read();
        if (identity.equals(specOf(present).getHolderIdentity())) {
            write(present, heldBy("", specOf(present)));
            LOG.info("{} released the lease {}/{}", identity, namespace, name);
        }
    }
}
