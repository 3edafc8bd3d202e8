package io.redisreplicaset.datanode.command.notify;

import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.ClientRegistry;
import io.redisreplicaset.datanode.command.client.KeyBytes;
import io.redisreplicaset.datanode.command.client.QueryBufferBudget;
import io.redisreplicaset.datanode.command.client.Tracking;
import io.redisreplicaset.datanode.command.spec.CommandSpec;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.heap.HeapSize;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.text.Ascii;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Sends invalidation messages for client-side caching (CLIENT TRACKING).
///
/// ```
///   a client reads a key  ->  recorded in the tracking table
///   the key changes       ->  its readers get one invalidation, after the command
///                         ->  BCAST clients get one batch per prefix, at the end of the event-loop iteration
/// ```
/// Nothing is sent during a command, because it would corrupt a reply. If too many invalidations are pending, one null
/// invalidation (all keys) replaces them. Main thread only.
///
/// @see <a href="https://redis.io/docs/latest/develop/reference/client-side-caching/">Client-side caching</a>
public final class Invalidations {
    private static final byte[] INVALIDATE = Ascii.bytes("invalidate");
    private static final byte[] REDIRECT_BROKEN = Ascii.bytes("tracking-redir-broken");
    private static final byte[] MESSAGE = Ascii.bytes("message");
    private static final byte[] CHANNEL = Ascii.bytes("__redis__:invalidate");

    /// A placeholder client id. It means that a key was changed by the server itself or by more than one client.
    static final long NO_CLIENT = 0;

    /// The most memory that unsent invalidation messages may use. Normal tracking and BCAST tracking each get this
    /// much.
    private static final long MAX_PENDING_BYTES = 1024 * 1024;

    private static final int CHANGE_BYTES = 128;

    /// The table of which clients have read which keys ([TrackingTable]) may use 1/16 of the heap.
    private static final int READ_KEYS_PART = 16;

    /// An invalidation that has not been sent yet.
    ///
    /// @param key the changed key; null to invalidate all keys
    /// @param writer the id of the client that changed the key
    @SuppressWarnings("ArrayRecordComponent") // the array field is safe, because equals() is never called
    private record Change(@Nullable KeyBytes key, long[] readers, long writer) {}

    private final ClientRegistry clients;
    private final TrackingTable readKeys;
    private final Map<KeyBytes, BroadcastTracking> prefixes = new TreeMap<>();
    private final List<Change> changes = new ArrayList<>();
    private final RespWriter names = new RespWriter(256);
    private final RespWriter message = new RespWriter(256);
    private Predicate<byte[]> isHidden = _ -> false;
    private long pendingBytes;
    private long broadcastBytes;

    /// True if too many invalidations were queued, so they were replaced by a single "invalidate all keys" message.
    private boolean hasOverflowed;

    private int trackingClients;
    private long writer = NO_CLIENT;

    public Invalidations(ClientRegistry clients) {
        this(clients, HeapSize.NOMINAL_BYTES / READ_KEYS_PART);
    }

    Invalidations(ClientRegistry clients, long maxBytes) {
        this.clients = clients;
        this.readKeys = new TrackingTable(maxBytes);
    }

    /// Sets the test for keys that clients must not see, in cluster mode. Their changes invalidate nothing.
    public void ignoreKeys(Predicate<byte[]> hidden) {
        isHidden = hidden;
    }

    /// Applies `tracking-table-max-keys`; 0 means no key limit.
    public void maxKeys(long value) {
        readKeys.maxKeys(value == 0 ? Long.MAX_VALUE : value);
        keepWithinLimit();
    }

    // ---- Turning a client's tracking on and off

    /// CLIENT TRACKING ON: replaces the client's tracking options. New BCAST prefixes are added to those that it
    /// already has.
    ///
    /// @throws ErrorReply if there is not enough memory for the new prefixes; the client's tracking is then
    ///     unchanged
    public void track(Client client, Tracking requested, List<KeyBytes> requestedPrefixes) {
        Tracking before = client.tracking();
        List<KeyBytes> added = requestedPrefixes.stream()
                .filter(prefix -> before == null || !before.prefixes().contains(prefix))
                .toList();
        keep(added);
        if (before == null) {
            trackingClients++;
        } else {
            requested.prefixes().addAll(before.prefixes());
            requested.cachingFlag(before.hasCachingFlag());
        }
        requested.prefixes().addAll(added);
        requested.prefixes().sort(null);
        for (KeyBytes prefix : added) {
            prefixes.computeIfAbsent(prefix, _ -> new BroadcastTracking()).add(client);
        }
        client.tracking(requested);
    }

    private void keep(List<KeyBytes> added) {
        QueryBufferBudget heapBudget = clients.queryBufferBudget();
        int kept = 0;
        try {
            for (; kept < added.size(); kept++) {
                heapBudget.keep(added.get(kept));
            }
        } catch (ErrorReply full) {
            added.subList(0, kept).forEach(heapBudget::free);
            throw full;
        }
    }

    /// CLIENT TRACKING OFF; also called when a client disconnects.
    public void stop(Client client) {
        Tracking before = client.tracking();
        if (before == null) {
            return;
        }
        for (KeyBytes prefix : before.prefixes()) {
            clients.queryBufferBudget().free(prefix);
            prefixes.computeIfPresent(prefix, (_, listeners) -> listeners.remove(client) ? listeners : null);
        }
        client.tracking(null);
        trackingClients--;
        if (trackingClients == 0) {
            readKeys.clear();
            changes.clear();
            pendingBytes = 0;
            broadcastBytes = 0;
            hasOverflowed = false;
        }
    }

    // ---- Recording key reads and changes

    /// Called before each command. Sends pending invalidations, so that they precede its reply.
    public void beforeCommand(Client client) {
        sendPending();
        writer = client.id();
    }

    /// Records the keys of a read command in the tracking table.
    public void recordRead(Client client, CommandSpec spec, Request request) {
        Tracking tracking = client.tracking();
        if (tracking != null && tracking.tracksReads()) {
            spec.findKeys(request, i -> readKeys.add(new KeyBytes(request.bytes(i)), client.id()));
            keepWithinLimit();
        }
    }

    /// Called when the current command modifies or deletes a key.
    void changed(byte[] key, int offset, int length) {
        if (trackingClients > 0) {
            changed(new KeyBytes(Arrays.copyOfRange(key, offset, offset + length)), writer);
        }
    }

    /// Queues invalidations for a key that was changed by expiry or eviction, rather than by a client.
    void changedByNode(byte[] key) {
        if (trackingClients > 0) {
            changed(new KeyBytes(key), NO_CLIENT);
        }
    }

    private void changed(KeyBytes key, long by) {
        if (hasOverflowed || isHidden.test(key.bytes())) {
            return;
        }
        prefixes.forEach((prefix, listeners) -> {
            if (key.startsWith(prefix)) {
                broadcastBytes += listeners.changed(key, by);
            }
        });
        if (broadcastBytes > MAX_PENDING_BYTES) {
            collapseToFlush();
            return;
        }
        long[] readers = readKeys.remove(key);
        if (readers != null) {
            enqueue(new Change(key, readers, by));
        }
    }

    private void enqueue(Change change) {
        int nameBytes = change.key == null ? 0 : change.key.bytes().length;
        pendingBytes += CHANGE_BYTES + nameBytes + (long) change.readers.length * Long.BYTES;
        changes.add(change);
        if (pendingBytes > MAX_PENDING_BYTES) {
            collapseToFlush();
        }
    }

    private void collapseToFlush() {
        allChanged();
        prefixes.values().forEach(BroadcastTracking::clearChanges);
        broadcastBytes = 0;
        hasOverflowed = true;
    }

    /// Tells tracking clients to drop their whole cache after a database is flushed or replaced. Keys are tracked
    /// without their database number, so one database cannot be invalidated alone.
    public void allChanged() {
        if (trackingClients > 0) {
            readKeys.clear();
            changes.clear();
            changes.add(new Change(null, new long[0], NO_CLIENT));
            pendingBytes = 0;
        }
    }

    /// Removes the oldest keys from the tracking table until it fits its limits. Clients that read those keys get
    /// an invalidation, because they would not be told of later changes.
    private void keepWithinLimit() {
        for (TrackingTable.Read surplus = readKeys.removeSurplus();
                surplus != null;
                surplus = readKeys.removeSurplus()) {
            enqueue(new Change(surplus.key(), surplus.readers(), NO_CLIENT));
        }
    }

    /// Called after a command has written its reply.
    public void afterCommand(Client client, @Nullable CommandSpec spec) {
        sendPending();
        writer = NO_CLIENT;
        Tracking tracking = client.tracking();
        if (tracking != null && client.transaction() == null) {
            boolean isAboutClients = spec != null && spec.name().startsWith("client");
            tracking.cachingFlag(tracking.hasCachingFlag() && isAboutClients);
        }
    }

    /// Sends all pending invalidations, including BCAST batches, at the end of the event-loop iteration.
    public void endOfIteration() {
        if (trackingClients > 0) {
            sendPending();
            prefixes.values().forEach(this::sendBroadcast);
            broadcastBytes = 0;
        }
    }

    // ---- Sending invalidation messages

    private void sendPending() {
        if (changes.isEmpty()) {
            return;
        }
        List<Change> present = List.copyOf(changes);
        changes.clear();
        pendingBytes = 0;
        hasOverflowed = false;
        for (Change change : present) {
            if (change.key == null) {
                clients.all().forEach(client -> sendInvalidation(client, null));
            } else {
                sendToReaders(change, encoded(List.of(change.key)));
            }
        }
    }

    private void sendToReaders(Change change, RespWriter key) {
        for (long id : change.readers) {
            Client reader = clients.find(id);
            Tracking tracking = reader == null ? null : reader.tracking();
            if (reader != null
                    && tracking != null
                    && !tracking.isBroadcast()
                    && !(tracking.skipsOwnChanges() && id == change.writer)) {
                sendInvalidation(reader, key);
            }
        }
    }

    private void sendBroadcast(BroadcastTracking listeners) {
        if (listeners.changed().isEmpty()) {
            return;
        }
        RespWriter all = encoded(listeners.changed());
        for (Client client : listeners.clients()) {
            if (!skipsOwnChanges(client)) {
                sendInvalidation(client, all);
            }
        }
        for (Client client : listeners.clients()) {
            if (skipsOwnChanges(client)) {
                List<KeyBytes> changedKeys = listeners.changedByOthers(client);
                if (!changedKeys.isEmpty()) {
                    sendInvalidation(client, encoded(changedKeys));
                }
            }
        }
        listeners.clearChanges();
    }

    private static boolean skipsOwnChanges(Client client) {
        Tracking tracking = client.tracking();
        return tracking != null && tracking.skipsOwnChanges();
    }

    /// Encodes key names as a RESP array, which suits both RESP2 and RESP3 clients. The next call reuses the
    /// returned buffer.
    private RespWriter encoded(Collection<KeyBytes> changed) {
        names.clear();
        names.array(changed.size());
        changed.forEach(key -> names.bulk(key.bytes()));
        return names;
    }

    /// Sends an invalidation message to a client, or to its REDIRECT target.
    ///
    /// @param changed the key names, already encoded as a RESP array; null to invalidate all keys
    private void sendInvalidation(Client client, @Nullable RespWriter changed) {
        Tracking tracking = client.tracking();
        if (tracking == null) {
            return;
        }
        boolean isRedirected = tracking.redirect() != 0;
        Client target = isRedirected ? clients.find(tracking.redirect()) : client;
        if (target == null) {
            tracking.redirectIsBroken();
            sendRedirectBroken(client, tracking.redirect());
            return;
        }
        message.clear();
        message.protocol(target.protocol());
        if (target.protocol() > 2) {
            message.push(2);
            message.bulk(INVALIDATE);
        } else if (isRedirected && target.subscriptions().count() > 0) {
            message.array(3);
            message.bulk(MESSAGE);
            message.bulk(CHANNEL);
        } else {
            return; // RESP2 can receive invalidations only through REDIRECT to a Pub/Sub subscriber
        }
        if (changed == null) {
            message.nil();
        } else {
            message.raw(changed.buffer(), 0, changed.length());
        }
        target.pushes().announce(message);
    }

    /// Whether the client subscribes to `__redis__:invalidate`, and so is or may become a REDIRECT target.
    public static boolean isSubscriber(Client client) {
        return client.subscriptions().channels().contains(new KeyBytes(CHANNEL));
    }

    private void sendRedirectBroken(Client client, long redirect) {
        if (client.protocol() > 2) {
            message.clear();
            message.protocol(client.protocol());
            message.push(2);
            message.bulk(REDIRECT_BROKEN);
            message.integer(redirect);
            client.pushes().deliver(message);
        }
    }

    // ---- Tracking statistics for INFO

    public int trackingClients() {
        return trackingClients;
    }

    public int keys() {
        return readKeys.size();
    }

    public long items() {
        return readKeys.items();
    }

    public int prefixes() {
        return prefixes.size();
    }
}
