package io.redisreplicaset.datanode.command.client;

import io.redisreplicaset.datanode.buffer.Chunks;
import io.redisreplicaset.datanode.keyspace.Database;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The state of one MIGRATE. It holds the RESTORE requests and the target server's replies, and detects local changes
/// to the keys during the transfer. Main thread only.
///
/// ```
///   in progress --> all keys have replies --.
///       |---------> rejected entirely ------|--> over (result known) --> ended (resources freed)
///       '---------> I/O failure ------------'
/// ```
public final class KeyMigration {
    /// The target server of a MIGRATE.
    ///
    /// @param login the AUTH arguments: a password, or a user and a password; empty for no AUTH
    /// @param timeoutMillis the maximum time without progress
    public record Target(String host, int port, long database, List<KeyBytes> login, long timeoutMillis) {
        public Target {
            login = List.copyOf(login);
        }
    }

    /// The I/O step at which the transfer failed.
    public enum Failure {
        CONNECTING,
        WRITING,
        READING
    }

    /// One key that MIGRATE sends: its position in the request, and its expiry time when it was serialized.
    private static final class MigratingKey {
        final int keyIndex;
        final long expireAtMillis;
        final long requestEnd;

        final WatchedKeys.Watch watch;

        MigratingKey(int keyIndex, long expireAtMillis, long requestEnd, WatchedKeys.Watch watch) {
            this.requestEnd = requestEnd;
            this.keyIndex = keyIndex;
            this.expireAtMillis = expireAtMillis;

            this.watch = watch;
        }
    }

    private final Target target;
    private final WatchedKeys.Registry watches;
    private final Chunks requests = new Chunks();
    private final WatchedKeys watched = new WatchedKeys(true);
    private final List<MigratingKey> keys = new ArrayList<>();
    private final BitSet taken = new BitSet();
    private int answers;
    private @Nullable String refusal;
    private boolean isRejectedEntirely;
    private @Nullable Failure failure;
    private boolean hasEnded;

    public KeyMigration(Target target, WatchedKeys.Registry watches) {
        this.target = target;
        this.watches = watches;
    }

    /// Adds a key and starts watching it for changes.
    ///
    /// @param keyIndex its argument index in the MIGRATE request
    /// @param expireAtMillis the stored key's expiry time
    /// @param requestEnd where its RESTORE ends in [#requests]
    /// @throws ErrorReply if the heap budget is exhausted
    public void add(Database database, byte[] key, int keyIndex, long expireAtMillis, long requestEnd, long nowMillis) {
        WatchedKeys.Watch watch = watches.watch(watched, database, key, nowMillis);

        keys.add(new MigratingKey(keyIndex, expireAtMillis, requestEnd, watch));
    }

    public Target target() {
        return target;
    }

    public int size() {
        return keys.size();
    }

    /// The encoded RESTORE requests for all keys. They are freed when the migration ends.
    public Chunks requests() {
        return requests;
    }

    /// Where the next request without a reply ends in [#requests].
    public long unansweredRequestEnd() {
        return keys.get(answers).requestEnd;
    }

    // ---- Recording the target server's replies and failures

    /// Records the target's reply for the next key.
    ///
    /// @param error null if the target accepted the key
    public void answered(@Nullable String error) {
        if (error == null) {
            taken.set(answers);
        } else if (refusal == null) {
            refusal = error;
        }
        answers++;
    }

    /// Records that the target server rejected the whole MIGRATE before any key was sent.
    public void refused(String error) {
        refusal = error;
        isRejectedEntirely = true;
    }

    public void failed(Failure where) {
        failure = where;
    }

    /// The number of keys for which the target has replied.
    public int answers() {
        return answers;
    }

    public boolean isOver() {
        return failure != null || isRejectedEntirely || answers == keys.size();
    }

    /// Whether the client has stopped waiting for this MIGRATE. If so, the transfer can be abandoned.
    public boolean hasEnded() {
        return hasEnded;
    }

    // ---- Reading each key's outcome, and ending the migration

    /// The first error reply from the target server, or null.
    public @Nullable String refusal() {
        return refusal;
    }

    public @Nullable Failure failure() {
        return failure;
    }

    public int keyIndex(int index) {
        return keys.get(index).keyIndex;
    }

    public boolean isAccepted(int index) {
        return taken.get(index);
    }

    /// Whether a client modified or deleted the key on this node during the MIGRATE, before [#stopWatching].
    public boolean wasChanged(int index) {
        return keys.get(index).watch.isTouched();
    }

    /// Whether the TTL that was sent to the target has run out.
    public boolean isExpired(int index, long nowMillis) {
        long end = keys.get(index).expireAtMillis;
        return end != StoredKey.NO_EXPIRY && nowMillis > end;
    }

    /// Stops watching the keys for changes, so that MIGRATE's own deletions do not count as concurrent writes.
    public void stopWatching() {
        watches.unwatchAll(watched);
    }

    /// Ends the MIGRATE: stops watching its keys, and releases the memory reserved for its RESTORE requests.
    public void end() {
        if (!hasEnded) {
            hasEnded = true;
            stopWatching();
            requests.clear();
        }
    }
}
