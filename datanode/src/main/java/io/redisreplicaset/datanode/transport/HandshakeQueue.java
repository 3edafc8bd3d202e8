package io.redisreplicaset.datanode.transport;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.Set;

/// The connections that have no session yet. Only a few shake hands at a time, so that a storm of clients is served in
/// its order and takes little memory. Any loop may call it.
final class HandshakeQueue {
    /// Is called under the queue's lock, on any thread.
    interface Newcomer {
        void shakeHands();

        void giveUp(String why);
    }

    private final int mostNewcomers;
    private final int mostShaking;

    private final SequencedSet<Newcomer> silent = new LinkedHashSet<>();
    private final SequencedSet<Newcomer> waiting = new LinkedHashSet<>();
    private final Set<Newcomer> shaking = new HashSet<>();

    HandshakeQueue(int mostNewcomers, int mostShaking) {
        this.mostNewcomers = mostNewcomers;
        this.mostShaking = mostShaking;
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
        admit();
    }

    synchronized boolean somebodyWaits() {
        return !waiting.isEmpty();
    }

    private void admit() {
        while (shaking.size() < mostShaking && !waiting.isEmpty()) {
            Newcomer next = waiting.removeFirst();
            shaking.add(next);
            next.shakeHands();
        }
    }
}
