package io.redisreplicaset.datanode.transport;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.Set;

/// The connections that have no session yet. Only a few shake hands at a time, so that a storm of clients is served in
/// its order and takes little memory. Any loop may call it.
///
/// ```
///   silent --its first record--> waiting --a place--> shaking --its peer does not go on--> stalled
/// ```
/// Each line has a bound. A handshake that has stalled holds no place, and may still be finished.
final class HandshakeQueue {
    /// Is called under the queue's lock, on any thread.
    interface Newcomer {
        void shakeHands();

        void giveUp(String why);
    }

    private final int mostNewcomers;
    private final int mostShaking;
    private final int mostStalled;

    private final SequencedSet<Newcomer> silent = new LinkedHashSet<>();
    private final SequencedSet<Newcomer> waiting = new LinkedHashSet<>();
    private final Set<Newcomer> shaking = new HashSet<>();
    private final SequencedSet<Newcomer> stalled = new LinkedHashSet<>();

    HandshakeQueue(int mostNewcomers, int mostShaking, int mostStalled) {
        this.mostNewcomers = mostNewcomers;
        this.mostShaking = mostShaking;
        this.mostStalled = mostStalled;
    }

    /// Where there are too many, the oldest of the longer line makes room: those who never go on can't lock others out.
    synchronized void came(Newcomer newcomer) {
        if (silent.size() + waiting.size() >= mostNewcomers) {
            (silent.size() >= waiting.size() ? silent : waiting)
                    .removeFirst()
                    .giveUp("more than " + mostNewcomers + " connections wait for a handshake");
        }
        silent.add(newcomer);
    }

    synchronized void wantsHandshake(Newcomer newcomer) {
        if (silent.remove(newcomer)) {
            waiting.add(newcomer);
            admit();
        }
    }

    synchronized void left(Newcomer newcomer) {
        silent.remove(newcomer);
        waiting.remove(newcomer);
        shaking.remove(newcomer);
        stalled.remove(newcomer);
        admit();
    }

    /// Its place goes to the newest that waits. Those who came with it are likely to stall as well, and a client behind
    /// thousands of them would reach its deadline before its turn.
    synchronized void hasStalled(Newcomer newcomer) {
        if (shaking.remove(newcomer)) {
            stalled.add(newcomer);
            if (!waiting.isEmpty()) {
                begin(waiting.removeLast());
            }
        }
    }

    private void admit() {
        while (shaking.size() < mostShaking && !waiting.isEmpty()) {
            begin(waiting.removeFirst());
        }
    }

    private void begin(Newcomer next) {
        if (shaking.size() + stalled.size() >= mostShaking + mostStalled) {
            stalled.removeFirst().giveUp("the handshake has stalled, while others wait for theirs");
        }
        shaking.add(next);
        next.shakeHands();
    }
}
