package io.redisreplicaset.datanode.command.client;

import io.redisreplicaset.datanode.acl.User;
import io.redisreplicaset.datanode.command.spec.CommandSpec;
import io.redisreplicaset.datanode.config.OutputLimits;
import io.redisreplicaset.datanode.login.LoginChallenge;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.resp.RespOverflowException;
import io.redisreplicaset.datanode.resp.RespWriter;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A connected client and its protocol state. Main thread only.
public final class Client {
    /// The connection's role.
    public enum Kind {
        NORMAL,
        /// Another node that replicates from this one.
        REPLICA,
        /// The replication link to this node's upstream; its requests are the replication stream.
        UPSTREAM
    }

    /// The mode set by CLIENT REPLY.
    public enum ReplyMode {
        ON,
        OFF,
        SKIP_NEXT,
        SKIPPING
    }

    /// The approximate memory cost of one watched key, subscription or tracking prefix.
    private static final int NAME_BYTES = 256;

    private final long id;
    private final Connection connection;
    private final long createdMillis;

    private Kind kind = Kind.NORMAL;
    private String name = "";
    private String libraryName = "";
    private String libraryVersion = "";
    private int database;
    private int protocol = 2;
    private User user = User.SUPERUSER;
    private boolean isAuthenticated;
    private @Nullable LoginChallenge challenge;
    private ReplyMode replyMode = ReplyMode.ON;
    private @Nullable Transaction transaction;
    private boolean isOnSidePort;
    private final WatchedKeys watched = new WatchedKeys();
    private final Subscriptions subscriptions = new Subscriptions();
    private @Nullable Tracking tracking;
    private @Nullable BlockReason blockReason;
    private @Nullable BlockReason retried;
    private @Nullable KeyBytes changed;
    private boolean isClosing;
    private boolean isMonitor;
    private boolean isNoEvict;
    private boolean isNoTouch;
    private boolean isStatusWatcher;
    private long lastInteractionMillis;
    private long lastUnreadBytes;
    private @Nullable CommandSpec lastCommand;
    private long lastWriteOffset;
    private long heldBytes;
    private long countedBytes;

    /// The reply buffer while this client's request runs; otherwise null. Push messages are written to it, so that
    /// they stay in order with the replies.
    private @Nullable RespWriter running;

    private PushSink outlet = (client, bytes, offset, length) -> client.connection.send(bytes, offset, length);
    private PushSink announcementOutlet = outlet;
    private boolean hasAnnouncementAmongReplies;
    private Consumer<Client> overflowCloser = client -> client.connection.close();

    /// Receives push messages for a client that has no request running.
    @FunctionalInterface
    public interface PushSink {
        void deliver(Client client, byte[] bytes, int offset, int length);
    }

    public Client(long id, Connection connection, long nowMillis) {
        this.id = id;
        this.connection = connection;
        this.createdMillis = nowMillis;
        this.lastInteractionMillis = nowMillis;
    }

    public long id() {
        return id;
    }

    public Connection connection() {
        return connection;
    }

    /// Marks a client of the Sentinel port, which has its own commands and Pub/Sub channels.
    public void markOnSidePort() {
        isOnSidePort = true;
    }

    public boolean isOnSidePort() {
        return isOnSidePort;
    }

    /// Whether this is an application client on the data port, as opposed to a replication, internal or Sentinel
    /// connection. Application connections end when the node changes role.
    public boolean isOrdinary() {
        return kind == Kind.NORMAL && !isControl() && !isOnSidePort;
    }

    /// Closes the connection on another client's request, such as CLIENT KILL. No further command runs, but replies
    /// that wait for a quorum or the AOF are sent first. A subscriber is closed at once, because new messages could
    /// keep it waiting forever.
    public void kill() {
        if (heldBytes() > 0 && !receivesPushes()) {
            closeAfterReply();
        } else {
            connection.close();
        }
    }

    public long createdMillis() {
        return createdMillis;
    }

    public Kind kind() {
        return kind;
    }

    public void kind(Kind value) {
        kind = value;
    }

    public boolean isUpstream() {
        return kind == Kind.UPSTREAM;
    }

    public boolean isReplica() {
        return kind == Kind.REPLICA;
    }

    public String name() {
        return name;
    }

    /// Sets the client's name. Call only through [ClientRegistry], which charges names to the heap budget.
    void name(String value) {
        name = value;
    }

    public String libraryName() {
        return libraryName;
    }

    void libraryName(String value) {
        libraryName = value;
    }

    public String libraryVersion() {
        return libraryVersion;
    }

    void libraryVersion(String value) {
        libraryVersion = value;
    }

    public int database() {
        return database;
    }

    public void database(int index) {
        database = index;
    }

    /// The RESP version: 2 or 3.
    public int protocol() {
        return protocol;
    }

    public void protocol(int version) {
        protocol = version;
    }

    public User user() {
        return user;
    }

    /// Marks the client as authenticated as this user.
    public void loggedIn(User value) {
        user = value;
        isAuthenticated = true;
    }

    /// Resets to the initial state: the `default` user, authenticated only if that user needs no password.
    public void anonymous(User defaultUser) {
        user = defaultUser;
        isAuthenticated = defaultUser.needsNoAuth();
    }

    public boolean isAuthenticated() {
        return isAuthenticated;
    }

    /// Stores the challenge that the client must answer to authenticate as an internal user.
    public void challenge(@Nullable LoginChallenge value) {
        challenge = value;
    }

    public @Nullable LoginChallenge challenge() {
        return challenge;
    }

    /// Removes and returns the pending login challenge, or null. Each challenge may be answered only once.
    public @Nullable LoginChallenge takeChallenge() {
        LoginChallenge open = challenge;
        challenge = null;
        return open;
    }

    public ReplyMode replyMode() {
        return replyMode;
    }

    public void replyMode(ReplyMode mode) {
        replyMode = mode;
    }

    /// The open MULTI; null outside of one.
    public @Nullable Transaction transaction() {
        return transaction;
    }

    public void transaction(@Nullable Transaction value) {
        Transaction before = transaction;
        if (before != null) {
            before.release();
        }
        transaction = value;
    }

    public WatchedKeys watched() {
        return watched;
    }

    public Subscriptions subscriptions() {
        return subscriptions;
    }

    /// The client's CLIENT TRACKING state; null if tracking is off.
    public @Nullable Tracking tracking() {
        return tracking;
    }

    /// Sets the CLIENT TRACKING state. Call only through `Invalidations`, which counts the tracking clients.
    public void tracking(@Nullable Tracking wanted) {
        tracking = wanted;
    }

    /// RESP2 clients with a subscription may only send a handful of commands.
    public boolean isInSubscribedMode() {
        return protocol == 2 && subscriptions.count() > 0;
    }

    public @Nullable BlockReason blockReason() {
        return blockReason;
    }

    /// Whether the client's next request is postponed until earlier replies have been sent.
    public boolean waitsForReplies() {
        return blockReason instanceof BlockReason.Postponed postponed
                && postponed.until() == BlockReason.Until.REPLIES_HAVE_LEFT;
    }

    public boolean waitsForEndOfIteration() {
        return blockReason instanceof BlockReason.Postponed postponed
                && postponed.until() == BlockReason.Until.END_OF_ITERATION;
    }

    public boolean isBlocked() {
        return blockReason != null;
    }

    public void block(BlockReason why) {
        blockReason = why;
    }

    public void unblock() {
        BlockReason ended = blockReason;
        blockReason = null;
        if (ended != null) {
            ended.release();
        }
    }

    /// Unblocks the client to retry its blocking command, because a key that it waits for has changed.
    ///
    /// @return the state in which it was blocked
    public BlockReason.ForKeys retry(KeyBytes changedKey) {
        BlockReason.ForKeys wait = (BlockReason.ForKeys) Objects.requireNonNull(blockReason);
        blockReason = null;
        retried = wait;
        changed = changedKey;
        return wait;
    }

    /// Unblocks the client to finish its MIGRATE, because the target server has replied.
    ///
    /// @return the request to run again
    public Request retryAfterTransfer(BlockReason.ForTransfer wait) {
        blockReason = null;
        retried = wait;
        return wait.request();
    }

    public void endRetry() {
        if (retried instanceof BlockReason.ForTransfer wait) {
            wait.release();
        }
        retried = null;
        changed = null;
    }

    /// Whether the current request is a retry of one that blocked.
    public boolean isRetrying() {
        return retried != null;
    }

    /// The previous blocked state if the current request is a retry after blocking on keys; otherwise null.
    public BlockReason.@Nullable ForKeys retried() {
        return retried instanceof BlockReason.ForKeys wait ? wait : null;
    }

    /// The finished transfer if the current request is a resumed MIGRATE; otherwise null.
    public @Nullable KeyMigration transferred() {
        return retried instanceof BlockReason.ForTransfer wait ? wait.transfer() : null;
    }

    /// The key whose change triggered the current retry; null for a new request.
    public @Nullable KeyBytes changedKey() {
        return changed;
    }

    /// Whether the client runs no more requests and is disconnected once its replies are sent.
    public boolean isClosing() {
        return isClosing;
    }

    public void closeAfterReply() {
        isClosing = true;
    }

    public boolean isMonitor() {
        return isMonitor;
    }

    public void monitor(boolean value) {
        isMonitor = value;
    }

    /// CLIENT NO-EVICT: the client is exempt from client eviction.
    public boolean isNoEvict() {
        return isNoEvict;
    }

    public void noEvict(boolean value) {
        isNoEvict = value;
    }

    /// CLIENT NO-TOUCH: the client's commands do not update the LRU/LFU data of keys.
    public boolean isNoTouch() {
        return isNoTouch;
    }

    public void noTouch(boolean value) {
        isNoTouch = value;
    }

    /// Whether the client has subscribed to status updates with REPLICASET WATCH.
    public boolean isStatusWatcher() {
        return isStatusWatcher;
    }

    public void statusWatcher(boolean value) {
        isStatusWatcher = value;
    }

    /// Whether the client is logged in as an internal user (operator, peer data node or backup job). Such
    /// connections stay open when this node changes role.
    public boolean isControl() {
        return user.internalUser() != null;
    }

    public long lastInteractionMillis() {
        return lastInteractionMillis;
    }

    public void interacted(long nowMillis) {
        lastInteractionMillis = nowMillis;
    }

    /// Resets the idle time if the client has read some of its pending output since the last call.
    public void noteUnreadBytes(long nowMillis) {
        long unreadBytes = connection.pendingBytes();
        if (unreadBytes < lastUnreadBytes) {
            interacted(nowMillis);
        }
        lastUnreadBytes = unreadBytes;
    }

    public @Nullable CommandSpec lastCommand() {
        return lastCommand;
    }

    public void lastCommand(CommandSpec spec) {
        lastCommand = spec;
    }

    /// The replication offset after this client's last write, which WAIT waits for.
    public long lastWriteOffset() {
        return lastWriteOffset;
    }

    public void lastWriteOffset(long offset) {
        lastWriteOffset = offset;
    }

    /// Bytes of replies that are kept back until a quorum has acked.
    public long heldBytes() {
        return heldBytes;
    }

    public void addHeldBytes(long bytes) {
        heldBytes += bytes;
    }

    /// The client's memory usage: input, queued commands, output, watched keys, subscriptions and tracking prefixes.
    long memoryBytes() {
        Transaction open = transaction;
        Tracking wanted = tracking;
        long names = (long) watched.keys().size()
                + subscriptions.count()
                + (wanted == null ? 0 : wanted.prefixes().size());
        return (long) connection.inputBytes()
                + connection.freeInputBytes()
                + (open == null ? 0 : open.argumentBytes())
                + names * NAME_BYTES
                + connection.pendingBytes()
                + heldBytes;
    }

    /// The client's memory usage as last computed by `recount`; 0 for a replica, whose buffers are counted separately.
    public long countedBytes() {
        return countedBytes;
    }

    /// Recomputes the client's memory usage, excluding output that references large stored values.
    ///
    /// @param isGone whether the connection is closed, which makes its usage 0
    /// @return the change in bytes since the last recount
    public long recount(boolean isGone) {
        long before = countedBytes;
        countedBytes = isGone || isReplica() ? 0 : Math.max(0, memoryBytes() - connection.sharedOutputBytes());
        return countedBytes - before;
    }

    /// The output buffer limit for a non-replica client: the pubsub class or the normal one.
    public OutputLimits.Limit outputLimit(OutputLimits limits) {
        return subscriptions.count() > 0 || isMonitor ? limits.pubsub() : limits.normal();
    }

    /// Whether the client receives unsolicited output: Pub/Sub messages, MONITOR lines or invalidations.
    public boolean receivesPushes() {
        return subscriptions.count() > 0 || isMonitor || tracking != null;
    }

    /// Redirects push messages into the reply buffer `writer` until [#stopped].
    public void running(RespWriter writer) {
        running = writer;
    }

    public void stopped() {
        running = null;
    }

    public boolean isRunning() {
        return running != null;
    }

    /// Routes push messages through `wanted` instead of directly to the connection.
    ///
    /// @param closer disconnects a client whose reply buffer has no space for a push
    public void deliversThrough(PushSink wanted, Consumer<Client> closer) {
        outlet = wanted;
        overflowCloser = closer;
    }

    public void announcesThrough(PushSink wanted) {
        announcementOutlet = wanted;
    }

    /// Queues a Pub/Sub message, keyspace notification or invalidation for this client. These can reveal a write,
    /// so they may be held back until a quorum has acknowledged it.
    public void announce(byte[] bytes, int offset, int length) {
        if (running == null) {
            announcementOutlet.deliver(this, bytes, offset, length);
        } else {
            hasAnnouncementAmongReplies = true;
            deliver(bytes, offset, length);
        }
    }

    /// Returns and clears a flag that is set when [#announce] writes a push message into this client's reply
    /// buffer. Such a message can reveal a write, so the buffer may have to wait for the quorum.
    public boolean takeAnnouncementAmongReplies() {
        boolean has = hasAnnouncementAmongReplies;
        hasAnnouncementAmongReplies = false;
        return has;
    }

    /// Queues a push message that can be sent without waiting for replicas to acknowledge any write.
    public void deliver(byte[] bytes, int offset, int length) {
        RespWriter writer = running;
        if (writer == null) {
            outlet.deliver(this, bytes, offset, length);
            return;
        }
        try {
            writer.raw(bytes, offset, length);
        } catch (RespOverflowException _) {
            // The reply buffer is full. The command that caused this push may be halfway through a write and must not
            // fail, so disconnect the receiving client instead.
            if (!isClosing) {
                overflowCloser.accept(this);
            }
        }
    }
}
