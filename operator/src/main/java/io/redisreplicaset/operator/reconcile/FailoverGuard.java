package io.redisreplicaset.operator.reconcile;

import io.redisreplicaset.operator.failure.PlainReason;
import io.redisreplicaset.operator.telemetry.SetReference;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A watchdog that runs failovers for one replica set while its reconcile hangs in a request or waits for a retry.
///
/// It is armed when a reconcile starts, and disarmed when one succeeds. While it is armed, a separate thread checks
/// every [#INTERVAL] whether a failover is due. Call [#arm] and [#disarm] only from the reconcile thread.
final class FailoverGuard {
    static final Duration INTERVAL = Duration.ofMillis(250);

    private static final Logger LOG = LoggerFactory.getLogger(FailoverGuard.class);

    /// Carries out a failover if one is due.
    interface Check {
        void run() throws InterruptedException;
    }

    private final SetReference set;
    private final Check check;
    private volatile CountDownLatch disarmed = new CountDownLatch(0);

    FailoverGuard(SetReference set, Check check) {
        this.set = set;
        this.check = check;
    }

    void arm() {
        if (disarmed.getCount() == 0) {
            CountDownLatch latch = new CountDownLatch(1);
            disarmed = latch;
            Thread.ofVirtual().name("guard-" + set.name()).start(() -> guard(latch));
        }
    }

    /// Stops further checks. A running check is not interrupted.
    void disarm() {
        disarmed.countDown();
    }

    private void guard(CountDownLatch latch) {
        String lastFailure = "";
        try {
            while (!latch.await(INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
                try {
                    check.run();
                } catch (RuntimeException failed) {
                    String why = PlainReason.of(failed);
                    if (!why.equals(lastFailure)) {
                        LOG.warn("{} cannot be checked for a failover, retrying: {}", set, why);
                    }
                    lastFailure = why;
                }
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }
}
