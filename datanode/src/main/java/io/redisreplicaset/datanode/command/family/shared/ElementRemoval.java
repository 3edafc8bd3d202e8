package io.redisreplicaset.datanode.command.family.shared;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.value.CollectionValue;

/// Shared logic of HDEL, SREM and ZREM: removes elements, and deletes the key once it is empty.
public final class ElementRemoval {
    /// Removes one element from a collection.
    @FunctionalInterface
    public interface Remover {
        /// Removes an element, and returns whether the element existed.
        boolean remove(byte[] element, int offset, int length);
    }

    private ElementRemoval() {}

    /// Removes the elements that the request lists after its key.
    ///
    /// @param eventType the keyspace notification class of `event`
    /// @return the number of elements removed
    public static long run(
            Invocation in, StoredKey key, CollectionValue value, Remover remover, int eventType, String event) {
        Request request = in.request();
        long removed = 0;
        for (int i = 2; i < in.count(); i++) {
            removed += remover.remove(request.buffer(), request.offset(i), request.length(i)) ? 1 : 0;
        }
        if (removed > 0) {
            in.event(eventType, event, 1);
            in.removeIfEmpty(1, key, value);
            in.touched(1);
            in.changed(removed);
        }
        return removed;
    }
}
