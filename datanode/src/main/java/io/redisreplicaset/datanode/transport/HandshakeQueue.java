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

    private final int maxNewcomers;
    private final int maxShaking;
    private final int maxStalled;

    private final SequencedSet<PendingHandshake> silent = new LinkedHashSet<>();
    private final SequencedSet<PendingHandshake> waiting = new LinkedHashSet<>();
    private final Set<PendingHandshake> shaking = new HashSet<>();
    private final SequencedSet<PendingHandshake> stalled = new LinkedHashSet<>();

    HandshakeQueue(int maxNewcomers, int maxShaking, int maxStalled) {
        this.maxNewcomers = maxNewcomers;
        this.maxShaking = maxShaking;
        this.maxStalled = maxStalled;
    }

    /// Adds a new connection. At the limit, evicts the oldest from the larger of two groups: connections that have
    /// sent nothing, and those waiting for a handshake slot. Idle connections thus cannot lock others out.
    synchronized void register(PendingHandshake newcomer) {
        if (silent.size() + waiting.size() >= maxNewcomers) {
            (silent.size() >= waiting.size() ? silent : waiting)
                    .removeFirst()
                    .abort("more than " + maxNewcomers + " connections wait for a handshake");
        }
        silent.add(newcomer);
    }

    synchronized void wantsHandshake(PendingHandshake newcomer) {
        if (silent.remove(newcomer)) {
            waiting.add(newcomer);
            admit();
        }
    }

    synchronized void unregister(PendingHandshake newcomer) {
        silent.remove(newcomer);
        waiting.remove(newcomer);
        shaking.remove(newcomer);
        stalled.remove(newcomer);
        admit();
    }

    /// Gives a stalled handshake's slot to the newest waiting connection. Those that arrived with the stalled one are
    /// likely to stall too, and a client queued behind thousands of them would time out.
    synchronized void hasStalled(PendingHandshake newcomer) {
        if (shaking.remove(newcomer)) {
            stalled.add(newcomer);
            if (!waiting.isEmpty()) {
                begin(waiting.removeLast());
            }
        }
    }

    private void admit() {
        while (shaking.size() < maxShaking && !waiting.isEmpty()) {
            begin(waiting.removeFirst());
        }
    }

    private void begin(PendingHandshake next) {
        if (shaking.size() + stalled.size() >= maxShaking + maxStalled) {
            stalled.removeFirst().abort("the handshake has stalled while other connections are waiting");
        }
        shaking.add(next);
        next.startHandshake();
    }
}
