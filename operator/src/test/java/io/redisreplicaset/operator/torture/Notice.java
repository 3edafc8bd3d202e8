package io.redisreplicaset.operator.torture;

import io.redisreplicaset.operator.torture.Operation.Verb;

/// A pub/sub message or keyspace event that a subscriber received. It names the one write that caused it.
///
/// @param home [ElementContainer#ANNOUNCED] for a message, [ElementContainer#KEYS] for a keyspace event
/// @param verb [Verb#ADD] or [Verb#REMOVE]
/// @param subscriber where the subscriber was connected, in words
record Notice(ElementContainer home, Verb verb, long element, String subscriber) {
    boolean isKeyspaceEvent() {
        return home == ElementContainer.KEYS;
    }
}
