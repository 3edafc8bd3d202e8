package io.redisreplicaset.datanode.engine.expiry;

import io.redisreplicaset.datanode.command.notify.KeyspaceEvents;
import io.redisreplicaset.datanode.command.notify.WatchTable;
import io.redisreplicaset.datanode.config.Directive;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.limits.MemoryLimits;
import io.redisreplicaset.datanode.engine.limits.MemoryUse;
import io.redisreplicaset.datanode.engine.limits.WriteThrottle;
import io.redisreplicaset.datanode.engine.propagation.AofBuffer;
import io.redisreplicaset.datanode.engine.propagation.Propagation;
import io.redisreplicaset.datanode.engine.propagation.WritePath;
import io.redisreplicaset.datanode.engine.state.ClientState;
import io.redisreplicaset.datanode.keyspace.Database;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.datanode.value.HashValue;
import java.util.ArrayList;
import java.util.List;

/// Deletes expired keys, evicted keys and expired hash fields. Each deletion invalidates WATCH, publishes a keyspace
/// notification and is propagated.
public final class ServerDeletions {
    private static final byte[] DEL = Ascii.bytes("DEL");
    private static final byte[] UNLINK = Ascii.bytes("UNLINK");
    private static final byte[] HDEL = Ascii.bytes("HDEL");

    /// A batch of expired fields ends once their names, which are copied to the heap, reach this size.
    private static final int FIELD_NAMES_BYTES = 64 * 1024;

    private final Settings settings;
    private final AofBuffer aofBuffer;
    private final MemoryUse use;
    private final WriteThrottle throttle;
    private final Propagation propagation;
    private final WatchTable watches;
    private final KeyspaceEvents events;

    public ServerDeletions(Settings settings, WritePath writePath, MemoryLimits memoryLimits, ClientState clientState) {
        this.settings = settings;
        this.aofBuffer = writePath.aofBuffer();
        this.use = memoryLimits.use();
        this.throttle = memoryLimits.writeThrottle();
        this.propagation = writePath.propagation();
        this.watches = clientState.watches();
        this.events = clientState.events();
    }

    /// Whether active expiry and eviction must pause: too much data is still waiting to be written to the AOF, or
    /// deleting keys would abort a snapshot.
    boolean mustPause() {
        return aofBuffer.bytes() > use.bufferLimits().queueBytes() / 2 || throttle.isSnapshotOutOfMemory();
    }

    void expired(Database database, StoredKey key) {
        delete(database, key, KeyspaceEvents.EXPIRED, "expired", Directives.LAZY_EXPIRE);
    }

    void evicted(Database database, StoredKey key) {
        delete(database, key, KeyspaceEvents.EVICTED, "evicted", Directives.LAZY_EVICTION);
    }

    /// Deletes expired hash fields, or the whole key if all its fields have expired.
    ///
    /// @param hash the hash viewed at the current time, with at least one expired field
    /// @param max the maximum number of fields to delete if the key remains; fewer if their names are long
    /// @return the number of fields deleted
    long expiredFields(Database database, StoredKey key, HashValue hash, int max) {
        byte[] name = key.bytes();
        if (hash.liveCount() == 0) {
            long all = hash.size();
            events.emit(KeyspaceEvents.HASH, "hexpired", name, database.index());
            delete(database, key, KeyspaceEvents.GENERIC, "del", Directives.LAZY_EXPIRE);
            return all;
        }
        List<byte[]> words = new ArrayList<>(List.of(HDEL, name));
        long[] namesBytes = {0};
        hash.removeExpired(max, field -> {
            words.add(field);
            namesBytes[0] += field.length;
            return namesBytes[0] < FIELD_NAMES_BYTES;
        });
        watches.changedByNode(database, name);
        events.emit(KeyspaceEvents.HASH, "hexpired", name, database.index());
        propagation.gather(database.index(), words.toArray(byte[][]::new));
        return words.size() - 2L;
    }

    private void delete(Database database, StoredKey gone, int event, String word, Directive<Boolean> isLazy) {
        byte[] key = gone.bytes();
        database.remove(gone);
        watches.changedByNode(database, key);
        events.emit(event, word, key, database.index());
        propagation.gather(database.index(), settings.isOn(isLazy) ? UNLINK : DEL, key);
    }
}
