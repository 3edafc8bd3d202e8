package io.redisreplicaset.datanode.engine.expiry;

import io.redisreplicaset.datanode.command.AccessControl;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.KeyLookup;
import io.redisreplicaset.datanode.command.notify.KeyspaceEvents;
import io.redisreplicaset.datanode.command.spec.CommandFlag;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.command.stats.NodeStats;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.limits.MemoryUse;
import io.redisreplicaset.datanode.engine.port.Clock;
import io.redisreplicaset.datanode.engine.port.Environment;
import io.redisreplicaset.datanode.engine.port.InfoLines;
import io.redisreplicaset.datanode.engine.port.InfoSource;
import io.redisreplicaset.datanode.engine.propagation.AofBuffer;
import io.redisreplicaset.datanode.engine.propagation.Propagation;
import io.redisreplicaset.datanode.engine.propagation.WritePath;
import io.redisreplicaset.datanode.keyspace.Database;
import io.redisreplicaset.datanode.keyspace.ExpiryIndex;
import io.redisreplicaset.datanode.keyspace.Keyspace;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.value.HashValue;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Expires keys by TTL. A master deletes them on access and in the active expire cycle. A replica hides them until its
/// master's DEL arrives, so that both have the same data at the same offset. Expired hash fields are treated likewise,
/// but are deleted in batches while the rest stay hidden.
///
/// A writable replica actively expires the keys and hashes that its own clients wrote: see [StoredKey#expiresLocally].
public final class Expiry implements KeyLookup, InfoSource {
    /// Each round of active expiry checks this many keys in scan order, plus the same number of random keys.
    private static final int KEYS_PER_ROUND = 20;

    /// The maximum number of hash fields that active expiry deletes in one batch.
    private static final int FIELDS_PER_BATCH = 100;

    /// The maximum number of expired hash fields that a lookup deletes. It is small because a client is waiting.
    private static final int FIELDS_PER_LOOKUP = 20;

    /// Once a request has buffered this many bytes for replication, its reads stop deleting the expired keys that
    /// they find, and leave them to the active expire cycle.
    private static final long MAX_LAZY_EXPIRY_BYTES = 192 * 1024;

    /// Active expiry stays on a database while a round finds more than this many expired keys.
    private static final int CONTINUE_THRESHOLD = 2;

    /// The time budget of one active expire cycle, per unit of `active-expire-effort`.
    private static final long CYCLE_NANOS = 1_000_000;

    /// Why a command looks a key up.
    private enum Lookup {
        READ,
        /// A write command reads the key as input, as SORT with STORE does. All expired hash fields are deleted
        /// first, so that replicas compute the same result.
        SOURCE_OF_WRITE,
        WRITE
    }

    private final Settings settings;
    private final Keyspace keyspace;
    private final ServerDeletions deletions;
    private final Propagation propagation;
    private final AofBuffer aofBuffer;
    private final MemoryUse use;
    private final NodeStats stats;
    private final KeyspaceEvents events;
    private final BooleanSupplier deletionsSuspended;
    private final BooleanSupplier expiresLocalKeys;
    private final RandomGenerator random;
    private boolean activeExpiryEnabled = true;
    private int nextDatabase;
    private final int[] keyCursors;
    private final int[] hashCursors;

    /// The number of keys checked in the current active expire cycle.
    private int keysChecked;

    private int keysExpired;

    /// @param deletionsSuspended true while keys must not be deleted: the node is replicating, or writes are paused
    /// @param expiresLocalKeys true if this is a replica that may expire the keys written by its own clients
    public Expiry(
            Environment env,
            NodeStats stats,
            Keyspace keyspace,
            WritePath writePath,
            MemoryUse memoryUse,
            KeyspaceEvents events,
            ServerDeletions deletions,
            BooleanSupplier deletionsSuspended,
            BooleanSupplier expiresLocalKeys) {
        this.settings = env.settings();
        this.keyspace = keyspace;
        this.deletions = deletions;
        this.propagation = writePath.propagation();
        this.aofBuffer = writePath.aofBuffer();
        this.use = memoryUse;
        this.stats = stats;
        this.events = events;
        this.deletionsSuspended =
                () -> deletionsSuspended.getAsBoolean() || env.settings().isOn(Directives.IMPORT_MODE);
        this.expiresLocalKeys = expiresLocalKeys;
        // Sampling needs no secure numbers, which cost a hash and a system call.
        this.random = new SplittableRandom(env.random().nextLong());
        this.keyCursors = new int[keyspace.databaseCount()];
        this.hashCursors = new int[keyspace.databaseCount()];
    }

    public void activeExpiryEnabled(boolean enabled) {
        activeExpiryEnabled = enabled;
    }

    @Override
    public @Nullable StoredKey read(Invocation in, byte[] key, int offset, int length) {
        StoredKey found = expireIfNeeded(in, in.database().find(key, offset, length), Lookup.READ);
        if (found == null) {
            stats.keyspaceMisses++;
            if (events.isEnabled(KeyspaceEvents.KEY_MISS)
                    && length <= use.bufferLimits().nameBytes()) {
                byte[] copy = Arrays.copyOfRange(key, offset, offset + length);
                events.emit(
                        KeyspaceEvents.KEY_MISS, "keymiss", copy, in.database().index());
            }
        } else {
            stats.keyspaceHits++;
        }
        return found;
    }

    @Override
    public @Nullable StoredKey peek(Invocation in, byte[] key, int offset, int length) {
        Lookup lookup = in.spec().has(CommandFlag.WRITE) ? Lookup.SOURCE_OF_WRITE : Lookup.READ;
        return expireIfNeeded(in, in.database().find(key, offset, length), lookup);
    }

    @Override
    public @Nullable StoredKey write(Invocation in, byte[] key, int offset, int length) {
        return expireIfNeeded(in, in.database().find(key, offset, length), Lookup.WRITE);
    }

    /// Marks the keys that a client wrote on a writable replica for local expiry, since the master will not delete
    /// them.
    public void markLocallyWritten(Invocation in) {
        for (int keyIndex : AccessControl.changedKeysAt(in.spec(), in.request())) {
            StoredKey key = in.database().find(in.bytes(keyIndex));
            if (key != null) {
                in.database().expireLocally(key);
            }
        }
    }

    private @Nullable StoredKey expireIfNeeded(Invocation in, @Nullable StoredKey found, Lookup lookup) {
        if (found == null || in.seesExpired()) {
            return found;
        }
        if (found.hasExpiry() && found.isExpired(in.nowMillis())) {
            if (deletesFor(in, found, lookup)) {
                requireBudget(in, lookup);
                delete(in.database(), found);
            }
            return null;
        }
        return found.hasFieldTtls() && !hasUnexpiredFields(in, found, lookup) ? null : found;
    }

    /// Whether a lookup deletes an expired key instead of only hiding it.
    ///
    /// - A key that is being written is always deleted, even on a writable replica, so that the new value does not
    ///   inherit the old TTL.
    /// - A key that a write command only reads is deleted whenever that command goes to replicas or the AOF. They
    ///   would otherwise still see the key.
    /// - A read command deletes the key only if it is not pinned and there is buffer space to replicate the DEL.
    private boolean deletesFor(Invocation in, StoredKey key, Lookup lookup) {
        if (in.spec().has(CommandFlag.WRITE)) {
            return lookup == Lookup.WRITE
                    || !deletionsSuspended.getAsBoolean()
                    || propagation.isOpen()
                    || aofBuffer.takesChanges();
        }
        return !deletionsSuspended.getAsBoolean() && !in.database().isPinned(key) && hasLazyExpiryBudget();
    }

    /// Whether the hash has an unexpired field; if not, the key counts as missing. May delete expired fields.
    private boolean hasUnexpiredFields(Invocation in, StoredKey key, Lookup lookup) {
        HashValue hash = hash(in.database(), key, in.nowMillis());
        if (hash.earliestExpiry() >= in.nowMillis()) {
            return true;
        }
        boolean isLiving = hash.liveCount() > 0;
        if (!deletesFor(in, key, lookup)) {
            return isLiving;
        }
        if (lookup == Lookup.SOURCE_OF_WRITE) {
            do {
                requireBudget(in, lookup);
                stats.expiredFields += deletions.expiredFields(in.database(), key, hash, FIELDS_PER_BATCH);
            } while (isLiving && hash.earliestExpiry() < in.nowMillis());
        } else if (!isLiving || hasLazyExpiryBudget()) {
            stats.expiredFields += deletions.expiredFields(in.database(), key, hash, FIELDS_PER_LOOKUP);
        }
        return isLiving;
    }

    /// Whether the request may delete more of the expired keys that it finds. The amount is limited because each
    /// DEL takes replication buffer space, which the request needs for its own writes.
    private boolean hasLazyExpiryBudget() {
        return propagation.gatheredBytes() < MAX_LAZY_EXPIRY_BYTES;
    }

    /// Fails a SORT that finds so many expired keys that their DELs do not fit in the replication buffer. A retry
    /// is safe and gets further: SORT has stored nothing yet, and the keys stay deleted. Other writes need no
    /// check, because they touch only the keys that they name.
    private void requireBudget(Invocation in, Lookup lookup) {
        if (lookup == Lookup.SOURCE_OF_WRITE && propagation.isOverdrawn()) {
            throw ErrorReply.ofMemoryLimit("OOM '" + in.spec().name()
                    + "' found more expired keys or fields than this node can delete and replicate in "
                    + "one command: try again");
        }
    }

    private static HashValue hash(Database database, StoredKey key, long nowMillis) {
        return ((HashValue) database.collection(key)).asOf(nowMillis);
    }

    private void delete(Database database, StoredKey expired) {
        deletions.expired(database, expired);
        stats.expiredKeys++;
    }

    /// Runs one active expire cycle. Each deletion is propagated separately.
    ///
    /// @return whether the cycle ran out of time with work remaining
    boolean runCycle(Clock clock) {
        boolean isLocal = deletionsSuspended.getAsBoolean();
        if (!activeExpiryEnabled || (isLocal && !expiresLocalKeys.getAsBoolean())) {
            return false;
        }
        keysChecked = 0;
        keysExpired = 0;
        long deadline = clock.nanos() + CYCLE_NANOS * settings.getLong(Directives.EXPIRY_EFFORT);
        boolean isCut = expireUntil(deadline, clock, isLocal);
        stats.recordExpireCycle(keysChecked, keysExpired);
        stats.expireCyclesTimedOut += isCut ? 1 : 0;
        return isCut;
    }

    private boolean expireUntil(long deadline, Clock clock, boolean isLocal) {
        long nowMillis = clock.unixMillis();
        for (int i = 0; i < keyspace.databaseCount(); i++) {
            Database database = keyspace.database(nextDatabase);
            while (expireSample(database, nowMillis, isLocal) > CONTINUE_THRESHOLD) {
                if (clock.nanos() > deadline) {
                    return true;
                }
            }
            nextDatabase = (nextDatabase + 1) % keyspace.databaseCount();
        }
        return false;
    }

    private int expireSample(Database database, long nowMillis, boolean isLocal) {
        if (isLocal && database.locallyExpiringSize() == 0) {
            return 0;
        }
        Predicate<StoredKey> isOurs = key -> (!isLocal || key.expiresLocally()) && !deletions.mustPause();
        return expireSample(
                        database.expiring(),
                        keyCursors,
                        database.index(),
                        isOurs.and(key -> tryExpireKey(database, key, nowMillis)))
                + expireSample(
                        database.expiringHashes(),
                        hashCursors,
                        database.index(),
                        isOurs.and(key -> tryExpireFields(database, key, nowMillis)));
    }

    private boolean tryExpireKey(Database database, StoredKey key, long nowMillis) {
        boolean isOver = key.isExpired(nowMillis) && !database.isPinned(key);
        if (isOver) {
            delete(database, key);
            propagation.commit(true);
        }
        return isOver;
    }

    private boolean tryExpireFields(Database database, StoredKey key, long nowMillis) {
        HashValue hash = hash(database, key, nowMillis);
        boolean isOver = hash.earliestExpiry() < nowMillis && !database.isPinned(key);
        if (isOver) {
            stats.expiredFields += deletions.expiredFields(database, key, hash, FIELDS_PER_BATCH);
            propagation.commit(true);
        }
        return isOver;
    }

    /// Runs one round of active expiry. It checks some keys in order, so that every key is eventually visited. It
    /// also checks random keys, to find clusters of expired keys far from the scan position.
    ///
    /// @param cursors the scan position in each database
    /// @param removal deletes an expired key or its expired fields, and returns whether it deleted anything
    private int expireSample(ExpiryIndex keys, int[] cursors, int database, Predicate<StoredKey> removal) {
        int removed = 0;
        for (int drawn = 0; drawn < KEYS_PER_ROUND && keys.size() > 0; drawn++) {
            StoredKey key = keys.random(random);
            keysChecked++;
            if (key != null && removal.test(key)) {
                removed++;
            }
        }
        int cursor = cursors[database];
        for (int scanned = 0; scanned < KEYS_PER_ROUND && keys.size() > 0; scanned++) {
            if (cursor >= keys.end()) {
                cursor = 0;
            }
            StoredKey key = keys.at(cursor);
            keysChecked++;
            if (key != null && removal.test(key)) {
                // The last entry has moved into the deleted key's slot, so do not advance.
                removed++;
            } else {
                cursor++;
            }
        }
        keyspace.endCommand();
        keysExpired += removed;
        cursors[database] = cursor;
        return removed;
    }

    @Override
    public void describe(String section, InfoLines lines) {
        if (section.equals("stats")) {
            lines.add(
                    "slave_expires_tracked_keys",
                    keyspace.databases().stream()
                            .mapToLong(Database::locallyExpiringSize)
                            .sum());
        }
    }
}
