package io.redisreplicaset.datanode.transport.tls;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.Set;

/// Limits the number of concurrent TLS handshakes, so that a flood of connections is served in order and with little
/// memory. Thread-safe.
///
/// ```
///   silent --sends ClientHello--> waiting --its turn comes--> shaking (hands) --peer stops responding--> stalled
/// ```
/// The number of connections in each state is limited. A stalled handshake lets the next one start, but may still
/// complete.
final class HandshakeQueue {
    /// A connection awaiting its handshake. Its methods are called under the queue's lock, on any thread.
    interface PendingHandshake {
        void startHandshake();

        void abort(String why);
    }

    private final int maxPending;
    private final int maxActive;
    private final int maxStalled;

    private final SequencedSet<PendingHandshake> silent = new LinkedHashSet<>();
    private final SequencedSet<PendingHandshake> waiting = new LinkedHashSet<>();
    private final Set<PendingHandshake> shaking = new HashSet<>();
    private final SequencedSet<PendingHandshake> stalled = new LinkedHashSet<>();

    HandshakeQueue(int maxPending, int maxActive, int maxStalled) {
        this.maxPending = maxPending;
        this.maxActive = maxActive;
        this.maxStalled = maxStalled;
    }

    /// Adds a new connection to the TLS handshake queue. If the queue is full, the oldest connection is evicted
    /// from whichever group is larger:
    /// - connections that have sent nothing
    /// - connections that are waiting to start their handshake
    ///
    /// A flood of idle connections therefore cannot lock out real clients.
    synchronized void register(PendingHandshake pending) {
        if (silent.size() + waiting.size() >= maxPending) {
            (silent.size() >= waiting.size() ? silent : waiting)
                    .removeFirst()
                    .abort("more than " + maxPending + " connections wait for a handshake");
        }
        silent.add(pending);
    }

    synchronized void wantsHandshake(PendingHandshake pending) {
        if (silent.remove(pending)) {
            waiting.add(pending);
            admit();
        }
    }

    synchronized void unregister(PendingHandshake pending) {
        silent.remove(pending);
        waiting.remove(pending);
        shaking.remove(pending);
        stalled.remove(pending);
        admit();
    }

    /// Starts another TLS handshake because this one's peer has stopped responding. The newest waiting connection
    /// goes first. Older ones may belong to the same flood and stall too, and a real client would time out behind
    /// them.
    synchronized void hasStalled(PendingHandshake pending) {
        if (shaking.remove(pending)) {
            stalled.add(pending);
            if (!waiting.isEmpty()) {
                begin(waiting.removeLast());
            }
        }
    }

    private void admit() {
        while (shaking.size() < maxActive && !waiting.isEmpty()) {
            begin(waiting.removeFirst());
        }
    }

    private void begin(PendingHandshake next) {
        if (shaking.size() + stalled.size() >= maxActive + maxStalled) {
            stalled.removeFirst().abort("the handshake has stalled while other connections are waiting");
        }
        shaking.add(next);
        next.startHandshake();
    }
}
