package io.redisreplicaset.datanode.command;

import io.redisreplicaset.datanode.command.KeyWaits.Place;
import io.redisreplicaset.datanode.command.WatchedKeys.Watch;
import io.redisreplicaset.datanode.keyspace.Database;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/// Who hears of the changes of which key: transactions that rest on it (WATCH), clients that wait for it, and clients
/// that keep a copy of its value.
public final class WatchTable {
    private final Map<Place, List<Watch>> watchers = new HashMap<>();
    private final KeyWaits waits = new KeyWaits();
    private final RequestRoom room;
    private final Invalidations invalidations;

    /// How many watches there are of those that miss nothing.
    private int strictWatches;

    /// @param invalidations hears of all changes, too
    public WatchTable(RequestRoom room, Invalidations invalidations) {
        this.room = room;
        this.invalidations = invalidations;
    }

    /// Who waits until a key holds something.
    public KeyWaits waits() {
        return waits;
    }

    public void watch(Client client, Database database, byte[] key, long nowMillis) {
        Watch _ = watch(client.watched(), database, key, nowMillis);
    }

    /// @return the watch that there is already, where the key is watched twice
    Watch watch(WatchedKeys watcher, Database database, byte[] key, long nowMillis) {
        Place place = new Place(database.index(), new KeyBytes(key));
        for (Watch watch : watchers.getOrDefault(place, List.of())) {
            if (watch.watcher == watcher) {
                return watch;
            }
        }
        room.keep(place.key());
        StoredKey stored = database.find(key);
        boolean isExpired = stored != null && stored.isExpired(nowMillis);
        Watch watch = new Watch(watcher, place.database(), place.key(), isExpired);
        watchers.computeIfAbsent(place, p -> new ArrayList<>(1)).add(watch);
        watcher.keys().add(watch);
        strictWatches += watcher.missesNothing() ? 1 : 0;
        return watch;
    }

    public void unwatchAll(Client client) {
        unwatchAll(client.watched());
    }

    void unwatchAll(WatchedKeys watcher) {
        for (Watch watch : watcher.keys()) {
            room.letGo(watch.key);
            strictWatches -= watcher.missesNothing() ? 1 : 0;
            Place place = new Place(watch.database, watch.key);
            List<Watch> watches = watchers.get(place);
            if (watches != null) {
                watches.remove(watch);
                if (watches.isEmpty()) {
                    watchers.remove(place);
                }
            }
        }
        watcher.clear();
    }

    /// A key of this database was changed or deleted; it is as it will be.
    public void touched(Database database, byte[] key, int offset, int length) {
        invalidations.changed(key, offset, length);
        tell(database, key, offset, length);
    }

    /// A command has run. Who may miss nothing does not rely on what it has said of its keys: if it has changed
    /// anything, it may have changed each key that it names. A script's commands come here themselves.
    public void hasRun(Invocation in) {
        if (strictWatches == 0 || !in.changes().areAny() || in.spec().has(CommandFlag.RUNS_SCRIPT)) {
            return;
        }
        in.spec().findKeys(in.request(), keyIndex -> {
            Place place = new Place(in.database().index(), new KeyBytes(in.bytes(keyIndex)));
            for (Watch watch : watchers.getOrDefault(place, List.of())) {
                if (watch.watcher.missesNothing()) {
                    watch.touch();
                }
            }
        });
    }

    /// The node itself has deleted a key, or a part of it: its time was over, or its memory was needed.
    public void changedByNode(Database database, byte[] key) {
        invalidations.changedByNode(key);
        tell(database, key, 0, key.length);
    }

    private void tell(Database database, byte[] key, int offset, int length) {
        waits.touched(database, key, offset, length);
        if (watchers.isEmpty()) {
            return;
        }
        byte[] copy = Arrays.copyOfRange(key, offset, offset + length);
        touchAll(watchers.get(new Place(database.index(), new KeyBytes(copy))), database);
    }

    /// A database is emptied, or trades places with another: its keys change if they are there before or after.
    ///
    /// @param after what the database will hold; null for nothing
    public void replaced(Database before, @Nullable Database after, long nowMillis) {
        waits.replaced(before);
        for (Map.Entry<Place, List<Watch>> watcher : watchers.entrySet()) {
            Place place = watcher.getKey();
            if (place.database() == before.index()) {
                boolean wasThere = before.find(place.key().bytes()) != null;
                StoredKey next = after == null ? null : after.find(place.key().bytes());
                boolean isExpired = next != null && next.isExpired(nowMillis);
                boolean isGone = next == null || isExpired;
                watcher.getValue().forEach(watch -> replaced(watch, wasThere, isGone, isExpired));
            }
        }
    }

    /// A key whose time is over is as good as none: one in the place of the other is no change.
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
                // It was as good as gone, and now it is gone.
                watch.wasExpired = false;
            } else {
                watch.touch();
            }
        }
    }

    /// Whether a watched key has expired since: EXEC must fail though nobody has deleted it yet.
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
