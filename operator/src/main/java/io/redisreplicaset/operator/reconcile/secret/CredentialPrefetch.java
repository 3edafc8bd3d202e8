package io.redisreplicaset.operator.reconcile.secret;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.failure.PlainReason;
import io.redisreplicaset.operator.telemetry.SetReference;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Prefetches the credentials for connecting to one set's data nodes, outside the reconcile and read-only. Each Secret
/// is read on its own thread, so one that hangs delays no other. Thread-safe.
public final class CredentialPrefetch {
    private static final Logger LOG = LoggerFactory.getLogger(CredentialPrefetch.class);
    private static final Duration RETRY_MISSING = Duration.ofSeconds(1);

    private final SetSecrets secrets;
    private final TlsReconciler tls;
    private final InstantSource clock;
    private final Runnable wake;
    private final Read profile;
    private final Read internalPassword;
    private final Read certificate;

    /// @param wake called once all passwords and certificates needed to connect to the data nodes have been read
    public CredentialPrefetch(SetSecrets secrets, TlsReconciler tls, InstantSource clock, Runnable wake) {
        this.secrets = secrets;
        this.tls = tls;
        this.clock = clock;
        this.wake = wake;
        this.profile = new Read(secrets::prefetchProfile);
        this.internalPassword = new Read(secrets::prefetchInternalPassword);
        this.certificate = new Read(tls::prefetch);
    }

    /// Returns whether the passwords and certificates for connecting to the data nodes are loaded. Starts loading
    /// any missing ones in the background.
    public boolean ensure(RedisReplicaSet set) {
        if (secrets.setPasswords().isEmpty()) {
            profile.start(set, RETRY_MISSING);
            internalPassword.start(set, RETRY_MISSING);
        }
        if (tls.lacksContext(set)) {
            certificate.start(set, RETRY_MISSING);
        }
        return isComplete(set);
    }

    /// Starts rereading passwords and certificates older than `maxAge`, so that a standby operator picks up the
    /// rotations made by the leader.
    public void refresh(RedisReplicaSet set, Duration maxAge) {
        profile.start(set, maxAge);
        certificate.start(set, maxAge);
    }

    private boolean isComplete(RedisReplicaSet set) {
        return !secrets.setPasswords().isEmpty() && !tls.lacksContext(set);
    }

    private final class Read {
        private final Consumer<RedisReplicaSet> request;
        private final AtomicBoolean isRunning = new AtomicBoolean();
        private volatile Instant startedAt = Instant.MIN;

        Read(Consumer<RedisReplicaSet> request) {
            this.request = request;
        }

        void start(RedisReplicaSet set, Duration interval) {
            Instant now = clock.instant();
            if (startedAt.plus(interval).isBefore(now) && isRunning.compareAndSet(false, true)) {
                startedAt = now;
                Thread.ofVirtual()
                        .name("credentials-" + set.getMetadata().getName())
                        .start(() -> run(set));
            }
        }

        private void run(RedisReplicaSet set) {
            try {
                boolean wasComplete = isComplete(set);
                request.accept(set);
                if (!wasComplete && isComplete(set)) {
                    wake.run();
                }
            } catch (KubernetesClientException | IllegalStateException failed) {
                LOG.warn("{} cannot read its credentials: {}", SetReference.of(set), PlainReason.of(failed));
            } finally {
                isRunning.set(false);
            }
        }
    }
}
