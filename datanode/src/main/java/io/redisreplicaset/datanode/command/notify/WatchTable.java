package io.redisreplicaset.datanode.command.notify;

import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.KeyBytes;
import io.redisreplicaset.datanode.command.client.QueryBufferBudget;
import io.redisreplicaset.datanode.command.client.WatchedKeys;
import io.redisreplicaset.datanode.command.client.WatchedKeys.Watch;
import io.redisreplicaset.datanode.command.notify.BlockingKeys.DatabaseKey;
import io.redisreplicaset.datanode.command.spec.CommandFlag;
import io.redisreplicaset.datanode.command.spec.CommandSpec;
import io.redisreplicaset.datanode.keyspace.Database;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.resp.Request;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/// Reports each key change to the features that depend on it: WATCH, blocking commands such as BLPOP, and CLIENT
/// TRACKING.
public final class WatchTable implements WatchedKeys.Registry {
    private final Map<DatabaseKey, List<Watch>> watchers = new HashMap<>();
    private final BlockingKeys waits = new BlockingKeys();
    private final QueryBufferBudget budget;
    private final Invalidations invalidations;

    /// The number of key watches held by running MIGRATE commands. Unlike WATCH, these detect every kind of change,
    /// including changes to a stream's consumer groups.
    private int strictWatches;

    /// @param invalidations receives every key change, to send CLIENT TRACKING invalidations
    public WatchTable(QueryBufferBudget budget, Invalidations invalidations) {
        this.budget = budget;
        this.invalidations = invalidations;
    }

    /// The clients that are blocked on keys.
    public BlockingKeys waits() {
        return waits;
    }

    /// The number of distinct watched keys.
    public int keyCount() {
        return watchers.size();
    }

    public void watch(Client client, Database database, byte[] key, long nowMillis) {
        Watch _ = watch(client.watched(), database, key, nowMillis);
    }

    @Override
    public Watch watch(WatchedKeys watcher, Database database, byte[] key, long nowMillis) {
        DatabaseKey databaseKey = new DatabaseKey(database.index(), new KeyBytes(key));
        for (Watch watch : watchers.getOrDefault(databaseKey, List.of())) {
            if (watch.watcher == watcher) {
                return watch;
            }
        }
        budget.keep(databaseKey.key());
        StoredKey stored = database.find(key);
        boolean isExpired = stored != null && stored.isExpired(nowMillis);
        Watch watch = new Watch(watcher, databaseKey.database(), databaseKey.key(), isExpired);
        watchers.computeIfAbsent(databaseKey, p -> new ArrayList<>(1)).add(watch);
        watcher.keys().add(watch);
        strictWatches += watcher.isStrict() ? 1 : 0;
        return watch;
    }

    public void unwatchAll(Client client) {
        unwatchAll(client.watched());
    }

    @Override
    public void unwatchAll(WatchedKeys watcher) {
        for (Watch watch : watcher.keys()) {
            budget.free(watch.key);
            strictWatches -= watcher.isStrict() ? 1 : 0;
            DatabaseKey databaseKey = new DatabaseKey(watch.database, watch.key);
            List<Watch> watches = watchers.get(databaseKey);
            if (watches != null) {
                watches.remove(watch);
                if (watches.isEmpty()) {
                    watchers.remove(databaseKey);
                }
            }
        }
        watcher.clear();
    }

    /// Reports a modified or deleted key to WATCH, blocked clients and CLIENT TRACKING. Call this after the change
    /// is complete.
    public void touched(Database database, byte[] key, int offset, int length) {
        invalidations.changed(key, offset, length);
        notifyWatchers(database, key, offset, length);
    }

    /// Called after a command has changed data. If MIGRATE is transferring any of the command's keys, marks them as
    /// modified. This also catches changes that WATCH ignores.
    ///
    /// Scripts are skipped, because this method runs for each command that they call.
    public void afterWrite(CommandSpec spec, Request request, Database database) {
        if (strictWatches == 0 || spec.has(CommandFlag.RUNS_SCRIPT)) {
            return;
        }
        spec.findKeys(request, keyIndex -> {
            DatabaseKey databaseKey = new DatabaseKey(database.index(), new KeyBytes(request.bytes(keyIndex)));
            for (Watch watch : watchers.getOrDefault(databaseKey, List.of())) {
                if (watch.watcher.isStrict()) {
                    watch.touch();
                }
            }
        });
    }

    /// Signals that the server itself deleted a key or part of it, by expiry or eviction.
    public void changedByNode(Database database, byte[] key) {
        invalidations.changedByNode(key);
        notifyWatchers(database, key, 0, key.length);
    }

    private void notifyWatchers(Database database, byte[] key, int offset, int length) {
        waits.touched(database, key, offset, length);
        if (watchers.isEmpty()) {
            return;
        }
        byte[] copy = Arrays.copyOfRange(key, offset, offset + length);
        touchAll(watchers.get(new DatabaseKey(database.index(), new KeyBytes(copy))), database);
    }

    /// Notifies watchers that a database is being flushed or swapped (SWAPDB). A watched key counts as modified if
    /// it exists in either the old or the new contents.
    ///
    /// @param after the database's new contents; null for a flush
    public void replaced(Database before, @Nullable Database after, long nowMillis) {
        waits.replaced(before);
        for (Map.Entry<DatabaseKey, List<Watch>> watcher : watchers.entrySet()) {
            DatabaseKey databaseKey = watcher.getKey();
            if (databaseKey.database() == before.index()) {
                boolean wasThere = before.find(databaseKey.key().bytes()) != null;
                StoredKey next =
                        after == null ? null : after.find(databaseKey.key().bytes());
                boolean isExpired = next != null && next.isExpired(nowMillis);
                boolean isGone = next == null || isExpired;
                watcher.getValue().forEach(watch -> replaced(watch, wasThere, isGone, isExpired));
            }
        }
    }

    /// Updates one watched key for a flush or SWAPDB. The key counts as unmodified only if it is absent both before
    /// and after. An expired key counts as absent.
    private static void replaced(Watch watch, boolean wasThere, boolean isGone, boolean isExpired) {
        boolean wasGone = watch.wasExpired || !wasThere;
        if (wasGone && isGone) {
            watch.wasExpired = isExpired;
        } else {
            watch.touch();
        }
    }

    private static void touchAll(@Nullable List<Watch> watches, Database now) {
        if (watches == null) {
            return;
        }
        for (Watch watch : watches) {
            boolean isThere = now.find(watch.key.bytes()) != null;
            if (watch.wasExpired && !isThere) {
                // The key had already expired at WATCH, so its deletion is not a modification.
                watch.wasExpired = false;
            } else {
                watch.touch();
            }
        }
    }

    /// Whether a watched key has expired since WATCH. EXEC must then fail even if the key is not deleted yet.
    public static boolean hasExpired(Client client, IntFunction<Database> databases, long nowMillis) {
        for (Watch watch : client.watched().keys()) {
            StoredKey stored = databases.apply(watch.database).find(watch.key.bytes());
            if (stored != null && stored.isExpired(nowMillis) && !watch.wasExpired) {
                return true;
            }
        }
        return false;
    }
}
