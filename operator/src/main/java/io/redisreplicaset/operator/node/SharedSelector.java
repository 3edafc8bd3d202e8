package io.redisreplicaset.operator.node;

import java.io.IOException;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One thread that reads routine input for all connections, while the threads that own them stay parked.
///
/// Thousands of data nodes each send a keep-alive per second. Waking a virtual thread for each one, and resetting
/// its timeout, costs several times as much as the read.
final class SharedSelector {
    /// Reads from a non-blocking channel. Runs on the shared thread, so it must not block.
    interface Reader {
        /// Returns whether the input was routine, so that the channel's owner need not wake up.
        boolean read() throws IOException;
    }

    /// A call of [#readWhile] that has not returned yet.
    private static final class Waiter {
        final SocketChannel channel;
        final Reader reader;
        final long silenceNanos;
        final CompletableFuture<Void> ended = new CompletableFuture<>();
        long deadline;

        Waiter(SocketChannel channel, Reader reader, Duration firstTimeout, Duration silence) {
            this.channel = channel;
            this.reader = reader;
            this.silenceNanos = silence.toNanos();
            this.deadline = System.nanoTime() + firstTimeout.toNanos();
        }
    }

    private static final Logger LOG = LoggerFactory.getLogger(SharedSelector.class);
    private static final long MAX_SLEEP_NANOS = TimeUnit.MINUTES.toNanos(1);

    private static @Nullable SharedSelector instance;

    private final Selector selector;

    /// Holds at most one entry per connection, because its owner is blocked.
    private final Queue<Waiter> arrivals = new ConcurrentLinkedQueue<>();

    /// Unlike the selector's key set, this keeps a closed channel until its owner has been woken.
    private final Map<SelectionKey, Waiter> waiters = new HashMap<>();

    /// No waiter's deadline is earlier than this.
    private long nextExpiry = System.nanoTime();

    private SharedSelector(Selector selector) {
        this.selector = selector;
    }

    /// Returns the process's instance, and starts its thread on first use.
    static synchronized SharedSelector get() throws IOException {
        if (instance == null) {
            SharedSelector created = new SharedSelector(Selector.open());
            Thread.ofPlatform().name("keep-alives").daemon().start(created::run);
            instance = created;
        }
        return instance;
    }

    /// Calls `reader` whenever the channel has input, until it returns false or a timeout expires. If another
    /// thread closes the channel, this method throws when the timeout expires.
    ///
    /// @param firstTimeout how long to wait for the first input
    /// @param silence how long to wait for each later one
    void readWhile(SocketChannel channel, Reader reader, Duration firstTimeout, Duration silence) throws IOException {
        Waiter waiter = new Waiter(channel, reader, firstTimeout, silence);
        channel.configureBlocking(false);
        arrivals.add(waiter);
        selector.wakeup();
        try {
            waiter.ended.join();
        } catch (CompletionException failed) {
            if (failed.getCause() instanceof IOException broken) {
                throw broken;
            }
            throw failed;
        }
        channel.configureBlocking(true);
    }

    private void run() {
        while (true) {
            try {
                serveOnce();
            } catch (IOException | RuntimeException | Error fault) {
                // If this thread ended, no quiet data node would ever be polled again.
                LOG.error("Reading keep-alives failed; polling the data nodes instead", fault);
                List.copyOf(waiters.keySet()).forEach(this::release);
            }
        }
    }

    private void serveOnce() throws IOException {
        selector.select(Math.max(0, TimeUnit.NANOSECONDS.toMillis(nextExpiry - System.nanoTime())) + 1);
        // Register before any key is cancelled: a channel with a cancelled key is refused until the next select.
        for (Waiter waiter = arrivals.poll(); waiter != null; waiter = arrivals.poll()) {
            register(waiter);
        }
        selector.selectedKeys().forEach(this::read);
        selector.selectedKeys().clear();
        releaseExpired(System.nanoTime());
    }

    private void register(Waiter waiter) {
        try {
            waiters.put(waiter.channel.register(selector, SelectionKey.OP_READ), waiter);
            wakeBy(waiter.deadline);
        } catch (ClosedChannelException | CancelledKeyException closed) {
            waiter.ended.complete(null);
        }
    }

    private void read(SelectionKey key) {
        Waiter waiter = waiters.get(key);
        if (waiter == null) {
            return;
        }
        try {
            if (waiter.reader.read()) {
                waiter.deadline = System.nanoTime() + waiter.silenceNanos;
                wakeBy(waiter.deadline);
                return;
            }
        } catch (IOException | RuntimeException failed) {
            waiter.ended.completeExceptionally(failed);
        }
        release(key);
    }

    private void wakeBy(long deadline) {
        if (deadline - nextExpiry < 0) {
            nextExpiry = deadline;
        }
    }

    private void releaseExpired(long now) {
        if (now - nextExpiry < 0) {
            return;
        }
        nextExpiry = now + MAX_SLEEP_NANOS;
        List<SelectionKey> expired = new ArrayList<>();
        waiters.forEach((key, waiter) -> {
            if (now - waiter.deadline >= 0) {
                expired.add(key);
            } else {
                wakeBy(waiter.deadline);
            }
        });
        expired.forEach(this::release);
    }

    private void release(SelectionKey key) {
        key.cancel();
        Waiter waiter = waiters.remove(key);
        if (waiter != null) {
            waiter.ended.complete(null);
        }
    }
}
