package io.redisreplicaset.datanode.command.client;

import io.redisreplicaset.datanode.keyspace.Database;
import java.util.ArrayList;
import java.util.List;

/// The keys watched by one client or one MIGRATE, and whether any of them was modified.
public final class WatchedKeys {
    /// The table that reports key changes to their watchers.
    public interface Registry {
        /// @return the new watch, or the existing one if this watcher already watches the key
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

    /// Creates a non-strict watcher for WATCH, which ignores changes to a stream's consumer groups.
    WatchedKeys() {
        this(false);
    }

    /// @param isStrict strict mode: a command that changes anything counts as modifying all its key arguments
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

    /// Whether the next EXEC is conditional: keys are watched, or it is already marked to fail.
    public boolean areAny() {
        return isTouched || !keys.isEmpty();
    }

    /// Makes the next EXEC fail.
    public void touch() {
        isTouched = true;
    }

    public void clear() {
        // Use a new list: clear() would keep the backing array, which the heap budget no longer counts.
        keys = new ArrayList<>();
        isTouched = false;
    }
}
