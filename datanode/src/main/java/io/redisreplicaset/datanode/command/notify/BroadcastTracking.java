package io.redisreplicaset.datanode.command.notify;

import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.KeyBytes;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// The clients that use CLIENT TRACKING BCAST with one key prefix, and the matching keys that have changed since their
/// last invalidation message.
final class BroadcastTracking {
    /// The estimated heap overhead of remembering one changed key, in addition to the bytes of its name.
    private static final int KEY_BYTES = 100;

    private final Set<Client> clients = new LinkedHashSet<>();

    /// Maps each changed key to the id of the client that changed it, for the NOLOOP option. The id is
    /// [Invalidations#NO_CLIENT] if the server or several clients changed the key.
    private final Map<KeyBytes, Long> changed = new TreeMap<>();

    void add(Client client) {
        clients.add(client);
    }

    /// Removes a client from this prefix, and returns whether any clients remain.
    boolean remove(Client client) {
        clients.remove(client);
        return !clients.isEmpty();
    }

    Collection<Client> clients() {
        return clients;
    }

    /// Records that the client with the id `writer` changed a key.
    ///
    /// @return the extra heap bytes that this takes; 0 if the key was already recorded
    long changed(KeyBytes key, long writer) {
        Long before = changed.put(key, writer);
        if (before == null) {
            return KEY_BYTES + (long) key.bytes().length;
        }
        if (before != writer) {
            changed.put(key, Invalidations.NO_CLIENT);
        }
        return 0;
    }

    /// The changed keys, in lexicographic order.
    Collection<KeyBytes> changed() {
        return changed.keySet();
    }

    /// The keys to invalidate for a client that uses NOLOOP. Keys changed by that client alone are left out.
    List<KeyBytes> changedByOthers(Client client) {
        return changed.entrySet().stream()
                .filter(change -> change.getValue() != client.id())
                .map(Map.Entry::getKey)
                .toList();
    }

    /// Clears the changed keys after their invalidations have been sent.
    void clearChanges() {
        changed.clear();
    }
}
