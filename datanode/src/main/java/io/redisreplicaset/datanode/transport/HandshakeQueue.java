package io.redisreplicaset.datanode.transport;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.Set;

/// Admission queue for TLS handshakes. It limits concurrent handshakes, so that a connection storm is served in order
/// and with little memory. Thread-safe.
///
/// ```
///   silent --first record--> waiting --free slot--> shaking --peer stops responding--> stalled
/// ```
/// Each queue is bounded. A stalled handshake releases its slot but may still complete.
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

    /// Adds a new connection. At the limit, evicts the oldest from the larger of two groups: connections that have
    /// sent nothing, and those waiting for a handshake slot. Idle connections thus cannot lock others out.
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

    /// Gives a stalled handshake's slot to the newest waiting connection. Those that arrived with the stalled one are
    /// likely to stall too, and a client queued behind thousands of them would time out.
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
