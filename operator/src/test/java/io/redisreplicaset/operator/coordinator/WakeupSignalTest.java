package io.redisreplicaset.operator.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

final class WakeupSignalTest {
    private static final Duration LONG = Duration.ofSeconds(20);

    private final WakeupSignal signal = new WakeupSignal();

    @Test
    void a_signal_sent_before_the_wait_stays_pending() throws InterruptedException {
        signal.wake();

        assertThat(signal.isPending()).isTrue();
        assertThat(signal.await(LONG)).isTrue();
    }

    @Test
    void multiple_signals_are_coalesced() throws InterruptedException {
        signal.wake();
        signal.wake();

        assertThat(signal.await(LONG)).isTrue();
        assertThat(signal.await(Duration.ZERO)).isFalse();
    }

    @Test
    void clear_discards_a_pending_signal() throws InterruptedException {
        signal.wake();
        signal.clear();

        assertThat(signal.isPending()).isFalse();
        assertThat(signal.await(Duration.ZERO)).isFalse();
    }

    @Test
    void an_expired_timeout_ends_the_wait() throws InterruptedException {
        assertThat(signal.await(Duration.ofMillis(-5))).isFalse();
        assertThat(signal.await(Duration.ofMillis(1))).isFalse();
    }

    @Test
    void a_waiting_thread_is_woken() throws InterruptedException {
        CountDownLatch woken = new CountDownLatch(1);
        AtomicBoolean came = new AtomicBoolean();
        Thread waiter = Thread.ofVirtual().start(() -> {
            try {
                came.set(signal.await(LONG));
            } catch (InterruptedException wanted) {
                Thread.currentThread().interrupt();
            }
            woken.countDown();
        });

        signal.wake();

        assertThat(woken.await(20, TimeUnit.SECONDS)).isTrue();
        assertThat(came).isTrue();
        waiter.join();
    }

    @Test
    void a_waiting_thread_can_be_interrupted() throws InterruptedException {
        AtomicBoolean wasInterrupted = new AtomicBoolean();
        Thread waiter = Thread.ofVirtual().start(() -> {
            try {
                boolean _ = signal.await(LONG);
            } catch (InterruptedException wanted) {
                wasInterrupted.set(true);
            }
        });

        waiter.interrupt();
        waiter.join();

        assertThat(wasInterrupted).isTrue();
    }
}
