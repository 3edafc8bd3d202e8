package io.redisreplicaset.datanode.command.client;

import io.redisreplicaset.datanode.keyspace.Database;
import java.util.ArrayList;
import java.util.List;

/// The keys watched by one client or one MIGRATE, and whether any of them was modified.
public final class WatchedKeys {
    /// The table that reports key changes to their watchers.
    public interface Registry {
        /// Starts watching a key for changes.
        ///
        /// @return the new watch, or the existing one if `watcher` already watches the key
        Watch watch(WatchedKeys watcher, Database database, byte[] key, long nowMillis);

        void unwatchAll(WatchedKeys watcher);
    }

    /// A watch on one key.
    public static final class Watch {
        public final WatchedKeys watcher;
        public final int database;
        public final KeyBytes key;

        /// Whether the key had already expired at WATCH, in which case its deletion is not a modification.
        public boolean wasExpired;

        private boolean isTouched;

        public Watch(WatchedKeys watcher, int database, KeyBytes key, boolean wasExpired) {
            this.watcher = watcher;
            this.database = database;
            this.key = key;
            this.wasExpired = wasExpired;
        }

        public void touch() {
            isTouched = true;
            watcher.isTouched = true;
        }

        /// Whether this particular key was modified.
        boolean isTouched() {
            return isTouched;
        }
    }

    private List<Watch> keys = new ArrayList<>();
    private final boolean isStrict;
    private boolean isTouched;

    /// Creates the watch list for a client's WATCH commands. A change to a stream's consumer groups does not count
    /// as modifying the key.
    WatchedKeys() {
        this(false);
    }

    /// @param isStrict if true, any command that changes data counts as modifying every key that it names. MIGRATE
    ///     uses this to detect changes that WATCH ignores
    WatchedKeys(boolean isStrict) {
        this.isStrict = isStrict;
    }

    public boolean isStrict() {
        return isStrict;
    }

    public List<Watch> keys() {
        return keys;
    }

    public boolean isTouched() {
        return isTouched;
    }

    /// Whether WATCH affects the next EXEC: either keys are being watched, or EXEC is already marked to fail.
    public boolean areAny() {
        return isTouched || !keys.isEmpty();
    }

    /// Makes the next EXEC fail.
    public void touch() {
        isTouched = true;
    }

    public void clear() {
        // Replace the list to free its memory. List.clear() would keep the backing array, uncounted by any limit.
        keys = new ArrayList<>();
        isTouched = false;
    }
}
