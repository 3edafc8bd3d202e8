package io.redisreplicaset.operator.reconcile;

import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.SequencedSet;

/// Limits how many new replica sets are reconciled at once. Hundreds at a time would fill the heap, and their API
/// requests would delay the failovers of running sets. Thread-safe.
final class CreationQueue {
    static final int MAX_CONCURRENT = 8;

    /// When a waiting set tries again by itself, in case the set that was woken before it no longer needed its turn.
    static final Duration RETRY = Duration.ofSeconds(10);

    /// Has at most one entry per replica set.
    private final SequencedSet<ResourceID> waiting = new LinkedHashSet<>();

    private int running;

    /// Returns whether the set may be reconciled now, in which case [#leave] must follow. Otherwise queues it.
    synchronized boolean tryEnter(ResourceID set) {
        if (running == MAX_CONCURRENT) {
            waiting.add(set);
            return false;
        }
        waiting.remove(set);
        running++;
        return true;
    }

    /// Ends a reconcile, and returns the set to wake: the one that has waited longest.
    synchronized Optional<ResourceID> leave() {
        running--;
        return waiting.isEmpty() ? Optional.empty() : Optional.of(waiting.removeFirst());
    }

    /// Removes a set that was deleted, or is no longer new.
    synchronized void forget(ResourceID set) {
        waiting.remove(set);
    }
}
