package io.redisreplicaset.datanode.command;

import java.util.ArrayList;
import java.util.List;

/// Keys that are watched together, by a client or on its behalf, and whether one of them was touched.
public final class WatchedKeys {
    /// An eye on one key.
    static final class Watch {
        final WatchedKeys watcher;
        final int database;
        final KeyBytes key;

        /// The key was logically gone when it was watched: it does not count as changed when it is deleted.
        boolean wasExpired;

        private boolean isTouched;

        Watch(WatchedKeys watcher, int database, KeyBytes key, boolean wasExpired) {
            this.watcher = watcher;
            this.database = database;
            this.key = key;
            this.wasExpired = wasExpired;
        }

        void touch() {
            isTouched = true;
            watcher.isTouched = true;
        }

        /// Whether this very key was touched.
        boolean isTouched() {
            return isTouched;
        }
    }

    private List<Watch> keys = new ArrayList<>();
    private final boolean missesNothing;
    private boolean isTouched;

    /// For WATCH, which overlooks what happens to the groups of a stream.
    WatchedKeys() {
        this(false);
    }

    /// @param missesNothing a key counts as touched by every command that names it and changes anything
    WatchedKeys(boolean missesNothing) {
        this.missesNothing = missesNothing;
    }

    boolean missesNothing() {
        return missesNothing;
    }

    List<Watch> keys() {
        return keys;
    }

    public boolean isTouched() {
        return isTouched;
    }

    /// Whether the next EXEC depends on anything.
    public boolean areAny() {
        return isTouched || !keys.isEmpty();
    }

    /// Lets the next EXEC fail.
    public void touch() {
        isTouched = true;
    }

    void clear() {
        // A list that is cleared keeps its array, which no bound counts any more.
        keys = new ArrayList<>();
        isTouched = false;
    }
}
