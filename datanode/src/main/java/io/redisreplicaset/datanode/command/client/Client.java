package io.redisreplicaset.datanode.command.client;

import io.redisreplicaset.datanode.acl.User;
import io.redisreplicaset.datanode.command.spec.CommandSpec;
import io.redisreplicaset.datanode.config.OutputLimits;
import io.redisreplicaset.datanode.login.InternalLogin;
import io.redisreplicaset.datanode.login.LoginChallenge;
import io.redisreplicaset.datanode.resp.Request;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A connected client and its protocol state. Main thread only.
public final class Client {
    /// The connection's role.
    public enum Kind {
        NORMAL,
        /// Another node that replicates from this one.
        REPLICA,
        /// The connection on which this replica receives the replication stream, from the master or another replica.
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
    private boolean wasAuthenticated;
    private @Nullable LoginChallenge challenge;
    private @Nullable InternalLogin internalLogin;
    private @Nullable SourceServer foreignSource;
    private ReplyMode replyMode = ReplyMode.ON;
    private @Nullable Transaction transaction;
    private final OvertakenWrite overtaken = new OvertakenWrite();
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
    private boolean isReadOnly;
    private boolean isExternal;
    private boolean isImportSource;
    private boolean isSlotImport;
    private boolean isStatusWatcher;
    private long lastInteractionMillis;
    private long lastUnreadBytes;
    private @Nullable CommandSpec lastCommand;
    private long lastWriteOffset;
    private boolean awaitsWriteReply;
    private long heldBytes;
    private long countedBytes;

    private final PushOutput pushes = new PushOutput(this);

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

    /// Whether this is an application's connection. Replication, internal and Sentinel connections are not.
    /// Application connections end when this node switches between master and replica.
    public boolean isOrdinary() {
        return kind == Kind.NORMAL && !isControl() && !isOnSidePort;
    }

    /// Disconnects this client, for example for CLIENT KILL. It runs no more commands.
    ///
    /// Replies that still wait for replica acknowledgements or the AOF are sent before the connection closes. A
    /// subscriber is closed at once, because new messages could delay the close forever.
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

    /// The external server whose commands this upstream client applies in an import; empty for any other client, and
    /// if that server is one of our own data nodes.
    public Optional<SourceServer> foreignSource() {
        return Optional.ofNullable(foreignSource);
    }

    public void importsFrom(SourceServer source) {
        foreignSource = source.product() == SourceServer.Product.OWN ? null : source;
    }

    /// Whether this upstream client applies the keys of a slot migration. Unlike a replica's upstream, it has its
    /// writes added to the replication stream.
    public boolean isSlotImport() {
        return isSlotImport;
    }

    public void markSlotImport() {
        kind = Kind.UPSTREAM;
        isSlotImport = true;
    }

    public boolean isReplica() {
        return kind == Kind.REPLICA;
    }

    public String name() {
        return name;
    }

    /// Sets the client's name. Only [ClientRegistry] may call this, because it tracks the memory that names use.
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

    /// Marks the client as authenticated as an internal user.
    public void loggedInInternally(InternalLogin login) {
        loggedIn(login.user().user());
        internalLogin = login;
    }

    /// The latest login as an internal user. It outlasts RESET and a login as another user, because the connection
    /// keeps what it started before, such as a replication stream.
    public @Nullable InternalLogin internalLogin() {
        return internalLogin;
    }

    public boolean hasRetiredLogin() {
        return internalLogin != null && internalLogin.isRetired();
    }

    /// Marks a connection that another data node has opened for an application. It outlives the internal password.
    public void markProxied() {
        internalLogin = null;
        connection.markProxied();
    }

    /// Resets to the initial state: the `default` user, authenticated only if that user needs no password.
    public void anonymous(User defaultUser) {
        wasAuthenticated |= isAuthenticated;
        user = defaultUser;
        isAuthenticated = defaultUser.needsNoAuth();
    }

    public boolean isAuthenticated() {
        return isAuthenticated;
    }

    /// Whether the client is authenticated, or was before a RESET.
    public boolean hasEverAuthenticated() {
        return isAuthenticated || wasAuthenticated;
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

    /// Ends the MULTI state without freeing the transaction, which the caller must release.
    public void detachTransaction() {
        transaction = null;
    }

    OvertakenWrite overtaken() {
        return overtaken;
    }

    /// See [OvertakenWrite#endWaitIfSending]. A transaction's wait lasts until EXEC, which is its write.
    public void endWaitIfSending() {
        if (transaction() == null) {
            overtaken.endWaitIfSending(connection());
        }
    }

    /// Whether the client has written since its output was last seen empty.
    public boolean awaitsWriteReply() {
        return awaitsWriteReply;
    }

    public void awaitsWriteReply(boolean value) {
        awaitsWriteReply = value;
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

    /// Sets the CLIENT TRACKING state. Only the `Invalidations` class may call this, because it keeps count of the
    /// clients that have tracking on.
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

    /// Why the client's request has not run yet; null unless it is held.
    public @Nullable HoldReason holdReason() {
        return blockReason instanceof BlockReason.Postponed held ? held.reason() : null;
    }

    /// Whether the client's next request must wait because unsent replies are using too much memory.
    public boolean waitsForReplies() {
        return holdReason() == HoldReason.OUTPUT;
    }

    public boolean waitsForEndOfIteration() {
        return blockReason instanceof BlockReason.Postponed postponed
                && postponed.reason().release() == HoldReason.Release.AT_END_OF_ITERATION;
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

    /// While a blocked command such as BLPOP is being retried, returns its keys and deadline. Otherwise returns null.
    public BlockReason.@Nullable ForKeys retried() {
        return retried instanceof BlockReason.ForKeys wait ? wait : null;
    }

    /// While a MIGRATE resumes after waiting for the target server, returns the result of the transfer. Otherwise
    /// returns null.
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

    /// READONLY: in cluster mode, a replica serves the client's reads instead of redirecting them.
    public boolean isReadOnly() {
        return isReadOnly;
    }

    public void readOnly(boolean value) {
        isReadOnly = value;
    }

    /// Whether the client came through `replicaset-external-port`, and so cannot reach pods or ClusterIP Services.
    public boolean isExternal() {
        return isExternal;
    }

    public void external(boolean value) {
        isExternal = value;
    }

    /// CLIENT NO-TOUCH: the client's commands do not update the LRU/LFU data of keys.
    public boolean isNoTouch() {
        return isNoTouch;
    }

    public void noTouch(boolean value) {
        isNoTouch = value;
    }

    /// CLIENT IMPORT-SOURCE: the client sees expired keys while `import-mode` is on.
    public boolean isImportSource() {
        return isImportSource;
    }

    public void importSource(boolean value) {
        isImportSource = value;
    }

    /// Whether the client has subscribed to this node's status updates, as the operator does with REPLICASET WATCH.
    public boolean isStatusWatcher() {
        return isStatusWatcher;
    }

    public void statusWatcher(boolean value) {
        isStatusWatcher = value;
    }

    /// Whether this client is the operator, another data node or a backup job, logged in as a built-in user. These
    /// connections stay open when this node switches between master and replica.
    public boolean isControl() {
        return user.internalUser() != null;
    }

    public long lastInteractionMillis() {
        return lastInteractionMillis;
    }

    public void interacted(long nowMillis) {
        lastInteractionMillis = nowMillis;
    }

    /// Resets the client's idle time if its output buffer has shrunk since the last call. A client that is still
    /// reading replies is not idle.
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

    /// The size of this client's replies that are delayed until enough replicas have acknowledged the writes.
    public long heldBytes() {
        return heldBytes;
    }

    /// The part of [#heldBytes] that does not count towards the client's limits. Held replies are bounded by
    /// delaying the client's next requests, but nothing bounds the messages that are pushed to it.
    public long exemptHeldBytes() {
        return receivesPushes() ? 0 : heldBytes;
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

    /// The client's memory usage in bytes, as of the last `recount` call. It is 0 for a replica's connection,
    /// because replica buffers are counted separately.
    public long countedBytes() {
        return countedBytes;
    }

    /// Recomputes the client's memory usage. Large values in its output do not count, because they are sent
    /// directly from the data set without a copy.
    ///
    /// @param isGone whether the connection is closed, which makes its usage 0
    /// @return the change in bytes since the last call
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

    public PushOutput pushes() {
        return pushes;
    }
}
