package io.redisreplicaset.datanode.command;

import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.KeyBytes;
import io.redisreplicaset.datanode.command.notify.KeyspaceEvents;
import io.redisreplicaset.datanode.command.notify.PubSub;
import io.redisreplicaset.datanode.command.spec.CommandSpec;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.keyspace.ChunkedStringBuilder;
import io.redisreplicaset.datanode.keyspace.Database;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.keyspace.StoredString;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.value.CollectionValue;
import io.redisreplicaset.datanode.value.HashValue;
import io.redisreplicaset.datanode.value.ListValue;
import io.redisreplicaset.datanode.value.SetValue;
import io.redisreplicaset.datanode.value.SortedSetValue;
import io.redisreplicaset.datanode.value.StreamValue;
import java.util.Arrays;
import java.util.BitSet;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/// The execution context of one command: its request, reply, database and recorded changes.
///
/// Larger tasks are delegated: `ValueWriter` stores values, `BlockingArguments` blocks clients, and [Changes] records
/// the commands to propagate.
public final class Invocation {
    /// The placeholder that is shown instead of a password argument.
    public static final String REDACTED = "(redacted)";

    private static final Request NO_REQUEST = Request.of(new byte[0][]);

    private final ServerContext node;
    private final KeyLookup lookup;
    private final ObjLongConsumer<Invocation> timeLimit;

    private Client client;
    private CommandSpec spec;
    private Request request;
    private RespWriter reply;
    private Database database;
    private long nowMillis;
    private long nowNanos;
    private boolean isInTransaction;
    private boolean isOfScripts;

    private final ValueWriter values = new ValueWriter(this);
    private final Changes changes = new Changes();
    private final BitSet secrets = new BitSet();

    /// @param timeLimit receives the steps that commands report to [#spend]
    public Invocation(
            ServerContext node,
            KeyLookup lookup,
            ObjLongConsumer<Invocation> timeLimit,
            Client client,
            CommandSpec spec,
            RespWriter reply) {
        this.node = node;
        this.lookup = lookup;
        this.timeLimit = timeLimit;
        this.client = client;
        this.spec = spec;
        this.reply = reply;
        this.request = NO_REQUEST;
        this.database = node.keyspace().database(0);
    }

    /// Resets this object for the next command; one instance is reused for all commands.
    public void begin(
            Client itsClient,
            CommandSpec itsSpec,
            Request itsRequest,
            RespWriter itsReply,
            long unixMillis,
            long monotonicNanos) {
        client = itsClient;
        spec = itsSpec;
        request = itsRequest;
        reply = itsReply;
        database = node.keyspace().database(itsClient.database());
        nowMillis = unixMillis;
        nowNanos = monotonicNanos;
        isInTransaction = false;
        changes.begin();
        if (!secrets.isEmpty()) {
            secrets.clear();
        }
    }

    /// Drops the last request and its changes, which may be large, to free heap for the next large request.
    public void releaseRequest() {
        request = NO_REQUEST;
        changes.begin();
    }

    public ServerContext node() {
        return node;
    }

    public Client client() {
        return client;
    }

    /// The command table of the port that the client connected to.
    public CommandTable commands() {
        return node.commandsOf(client);
    }

    /// The Pub/Sub channels of the port that the client connected to.
    public PubSub pubSub() {
        return node.pubSubOf(client);
    }

    public boolean isAtSentinel() {
        return commands().hasByAnyName("sentinel");
    }

    public CommandSpec spec() {
        return spec;
    }

    public Request request() {
        return request;
    }

    public RespWriter reply() {
        return reply;
    }

    public Database database() {
        return database;
    }

    /// Switches the database for the rest of this command, as SELECT does.
    public void database(Database other) {
        database = other;
    }

    /// Unix time in milliseconds, constant for the duration of the command.
    public long nowMillis() {
        return nowMillis;
    }

    /// The monotonic time at the start of the command.
    public long nowNanos() {
        return nowNanos;
    }

    /// Reports work in a loop that may take very long; one step is about one element lookup. Call it only while the
    /// command has changed nothing.
    ///
    /// @throws ErrorReply the command has reached the busy timeout of a replica set member
    public void spend(long steps) {
        timeLimit.accept(this, steps);
    }

    /// Whether the command runs inside EXEC, where it must not block.
    public boolean isInTransaction() {
        return isInTransaction;
    }

    public void inTransaction() {
        isInTransaction = true;
    }

    /// Whether the command was called from a script.
    public boolean isFromScript() {
        return isOfScripts;
    }

    /// Marks this reusable context as running only commands that scripts call with `redis.call`.
    public void servesScripts() {
        isOfScripts = true;
    }

    // ------------------------------------------------------------------ arguments

    public int count() {
        return request.count();
    }

    public byte[] bytes(int index) {
        return request.bytes(index);
    }

    public String text(int index) {
        requireText(index);
        return request.text(index);
    }

/// Like [#text], but keeps bytes that are not valid UTF-8, as a password may have.
public String losslessText(int index) { requireText(index); return request.losslessText(index); }

    /// @throws ErrorReply the argument is too long to be read as text
    public void requireText(int index) {
        if (request.length(index) > Request.MAX_TEXT_BYTES) {
            throw new ErrorReply("ERR an option, id or name may have at most " + Request.MAX_TEXT_BYTES + " bytes, got "
                    + request.length(index));
        }
    }

    public boolean is(int index, String lowerCaseWord) {
        return request.is(index, lowerCaseWord);
    }

    /// @throws ErrorReply if the argument is not an integer
    public long longArgument(int index) {
        if (!request.isLong(index)) {
            throw ErrorReply.notAnInteger();
        }
        return request.asLong(index);
    }

    /// @throws ErrorReply with `errorText` as its text, if the argument is not an integer from `min` to `max`
    public long longArgument(int index, long min, long max, String errorText) {
        if (!request.isLong(index) || request.asLong(index) < min || request.asLong(index) > max) {
            throw new ErrorReply(errorText);
        }
        return request.asLong(index);
    }

    // ------------------------------------------------------------------ keys and their values

    /// Looks up a key for reading; null if missing or expired. Updates LRU/LFU and counts a hit or miss.
    public @Nullable StoredKey lookupRead(int keyIndex) {
        return used(lookupNoTouch(keyIndex));
    }

    /// Looks up a key for TOUCH, which updates LRU/LFU even under CLIENT NO-TOUCH; null if missing or expired.
    public @Nullable StoredKey lookupTouch(int keyIndex) {
        StoredKey key = lookupNoTouch(keyIndex);
        if (key != null) {
            database.touch(key);
        }
        return key;
    }

    /// Looks up a key without updating LRU/LFU; null if missing or expired. Counts a hit or miss.
    public @Nullable StoredKey lookupNoTouch(int keyIndex) {
        return lookup.read(this, request.buffer(), request.offset(keyIndex), request.length(keyIndex));
    }

    private @Nullable StoredKey used(@Nullable StoredKey key) {
        if (key != null && !client.isNoTouch()) {
            database.touch(key);
        }
        return key;
    }

    /// Looks up a key without updating LRU/LFU or hit statistics; null if missing or expired.
    public @Nullable StoredKey lookupNoStats(int keyIndex) {
        return lookup.peek(this, request.buffer(), request.offset(keyIndex), request.length(keyIndex));
    }

    /// Looks up a key that is about to be modified; null if missing or expired.
    public @Nullable StoredKey lookupWrite(int keyIndex) {
        return used(lookup.write(this, request.buffer(), request.offset(keyIndex), request.length(keyIndex)));
    }

    /// Looks up a destination key in the given database before a write; null if missing or expired.
    public @Nullable StoredKey lookupWriteIn(Database other, byte[] key) {
        Database before = database;
        database = other;
        try {
            return lookup.write(this, key, 0, key.length);
        } finally {
            database = before;
        }
    }

    /// Looks up a key that is not a request argument, without updating LRU/LFU or hit statistics. As in any lookup, a
    /// master deletes the key if it has expired.
    public @Nullable StoredKey lookupByName(byte[] key) {
        return lookup.peek(this, key, 0, key.length);
    }

    /// The key's string value; null if the key is null.
    ///
    /// @throws ErrorReply WRONGTYPE if the value has another type
    public static @Nullable StoredString string(@Nullable StoredKey key) {
        if (key == null) {
            return null;
        }
        if (key.isCollection()) {
            throw ErrorReply.wrongType();
        }
        return key.string();
    }

    /// The key's list value; null if the key is null.
    ///
    /// @throws ErrorReply WRONGTYPE if the value has another type
    public @Nullable ListValue list(@Nullable StoredKey key) {
        return key == null ? null : compound(key, ListValue.class);
    }

    /// The key's set value; null if the key is null. Throws WRONGTYPE for other types.
    public @Nullable SetValue set(@Nullable StoredKey key) {
        return key == null ? null : compound(key, SetValue.class);
    }

    /// The key's hash value; null if the key is null. Throws WRONGTYPE for other types. Expired fields are hidden,
    /// except from commands in the replication stream.
    public @Nullable HashValue hash(@Nullable StoredKey key) {
        if (key == null) {
            return null;
        }
        HashValue hash = compound(key, HashValue.class);
        return client.isUpstream() ? hash : hash.asOf(nowMillis);
    }

    /// The key's sorted set value; null if the key is null. Throws WRONGTYPE for other types.
    public @Nullable SortedSetValue sortedSet(@Nullable StoredKey key) {
        return key == null ? null : compound(key, SortedSetValue.class);
    }

    /// The key's stream value; null if the key is null. Throws WRONGTYPE for other types.
    public @Nullable StreamValue stream(@Nullable StoredKey key) {
        return key == null ? null : compound(key, StreamValue.class);
    }

    private <T extends CollectionValue> T compound(StoredKey key, Class<T> type) {
        if (key.isCollection()) {
            CollectionValue value = database.collection(key);
            if (type.isInstance(value)) {
                return type.cast(value);
            }
        }
        throw ErrorReply.wrongType();
    }

    /// Sets a key to a collection that no key owns yet, and notifies its watchers.
    ///
    /// @param expireAt the expiry time, [StoredKey#NO_EXPIRY] or [StoredKey#SAME_EXPIRY]
    public void put(int keyIndex, CollectionValue value, long expireAt) {
        values.put(keyIndex, value, expireAt);
    }

    /// Sets a key to a long string that was received in chunks, and notifies its watchers.
    ///
    /// @param expireAt the expiry time, [StoredKey#NO_EXPIRY] or [StoredKey#SAME_EXPIRY]
    public void put(int keyIndex, ChunkedStringBuilder value, long expireAt) {
        values.put(keyIndex, value, expireAt);
    }

    /// Deletes a key and notifies its watchers.
    public void delete(int keyIndex, StoredKey key) {
        database.remove(key);
        touched(keyIndex);
        changed();
        event(KeyspaceEvents.GENERIC, "del", keyIndex);
    }

    /// Removes a key whose value has lost its last element.
    public void removeIfEmpty(int keyIndex, StoredKey key, CollectionValue value) {
        if (value.size() == 0) {
            database.remove(key);
            event(KeyspaceEvents.GENERIC, "del", keyIndex);
        }
    }

    /// Stores a command's result in a destination key, or deletes that key if the result is empty.
    ///
    /// @param event the keyspace notification to publish, of class `type`
    public void store(int keyIndex, CollectionValue result, int type, String event) {
        values.store(keyIndex, result, type, event);
    }

    /// Sets a key to the argument at `valueIndex`, and notifies its watchers.
    ///
    /// @param expireAt the expiry time, [StoredKey#NO_EXPIRY] or [StoredKey#SAME_EXPIRY]
    public void set(int keyIndex, int valueIndex, long expireAt) {
        values.setArgument(keyIndex, valueIndex, expireAt);
    }

    /// Sets a key to the given bytes, and notifies its watchers.
    public void set(int keyIndex, byte[] value, int offset, int length, long expireAt) {
        values.set(keyIndex, value, offset, length, expireAt);
    }

    /// Stores a floating-point result as a string, without integer encoding even if it has no fraction. Keeps the TTL.
    public void setText(int keyIndex, byte[] text) {
        values.setText(keyIndex, text);
    }

    /// Sets a key to a string with the `raw` encoding, as for APPEND or SETRANGE, and notifies its watchers.
    ///
    /// @param expireAt the expiry time, [StoredKey#NO_EXPIRY] or [StoredKey#SAME_EXPIRY]
    public StoredKey setEdited(int keyIndex, byte[] bytes, int count, long expireAt) {
        return values.setEdited(keyIndex, bytes, count, expireAt);
    }

    /// Sets a key to a string that was built in chunks, and notifies its watchers.
    public void set(int keyIndex, ChunkedStringBuilder value) {
        values.put(keyIndex, value, StoredKey.NO_EXPIRY);
    }

    /// Sets a key to an integer, and notifies its watchers. Keeps the TTL.
    public void set(int keyIndex, long number) {
        values.set(keyIndex, number);
    }

    /// Signals that a key was modified, which aborts transactions that WATCH it.
    public void touched(int keyIndex) {
        node.watches().touched(database, request.buffer(), request.offset(keyIndex), request.length(keyIndex));
    }

    public void touched(byte[] key) {
        node.watches().touched(database, key, 0, key.length);
    }

    /// Wakes the clients blocked on a key, without aborting transactions that WATCH it.
    public void wake(int keyIndex) {
        int offset = request.offset(keyIndex);
        node.watches().waits().touched(database, request.buffer(), offset, request.length(keyIndex));
    }

    /// Publishes a keyspace notification if `notify-keyspace-events` enables its class.
    public void event(int type, String event, int keyIndex) {
        if (node.events().isEnabled(type)) {
            node.events().emit(type, event, request.bytes(keyIndex), database.index());
        }
    }

    // ------------------------------------------------------------------ blocking

    /// Whether a blocking command should check this key: every key at first, only the changed key on a retry.
    public boolean shouldCheckKey(int keyIndex) {
        KeyBytes changedKey = client.changedKey();
        return changedKey == null || Arrays.equals(changedKey.bytes(), request.bytes(keyIndex));
    }

    /// Whether this is a retry of a blocked command. A retry ignores keys of the wrong type.
    public boolean hasWaited() {
        return client.retried() != null;
    }

    /// Blocks the client until one of these keys changes, then retries the request. If blocking is not allowed, replies
    /// with null immediately.
    ///
    /// @param timeoutNanos 0 for no timeout
    /// @param answersArray whether the immediate reply is a null array, not a null string; a timeout always gives a
    ///     null array
    public void waitForKeys(int firstKey, int lastKey, long timeoutNanos, boolean answersArray) {
        waitForKeys(request, firstKey, lastKey, timeoutNanos, answersArray, false);
    }

    /// Blocks the client on keys, for a request whose arguments would mean something else on a retry (XREAD's `$`).
    ///
    /// @param again the request to retry, with those arguments resolved and the same keys
    /// @param needsKeys whether to also retry when one of the keys is deleted
    public void waitForKeys(
            Request again, int firstKey, int lastKey, long timeoutNanos, boolean answersArray, boolean needsKeys) {
        BlockingArguments.forKeys(this, again, firstKey, lastKey, timeoutNanos, answersArray, needsKeys);
    }

    /// Parses a timeout argument in milliseconds; 0 means no timeout.
    ///
    /// @throws ErrorReply if it is negative or not an integer
    public long timeoutMillis(int index) {
        return BlockingArguments.millis(this, index);
    }

    /// Parses a timeout in fractional seconds and returns nanoseconds; 0 means no timeout.
    ///
    /// @throws ErrorReply if it is not a number, negative or too large
    public long timeoutNanos(int index) {
        return BlockingArguments.nanosOfSeconds(request, index);
    }

    // ------------------------------------------------------------------ effects

    /// Marks an argument as a password, so that it is redacted wherever the command is shown.
    public void secret(int index) {
        secrets.set(index);
    }

    public boolean isSecret(int index) {
        return secrets.get(index);
    }

    /// Counts one change to the data set, like Redis's `dirty` counter.
    public void changed() {
        changes.add(1);
    }

    public void changed(long count) {
        changes.add(count);
    }

    public long dirty() {
        return changes.count();
    }

    /// The changes that this command has made, and how they are propagated.
    public Changes changes() {
        return changes;
    }

    /// Propagates this command instead of the request. Further calls append more commands.
    public void propagateInstead(byte[]... arguments) {
        changes.propagateInstead(new Rewrite(arguments));
    }

    /// Propagates a replacement command like [#propagateInstead]. It consists of `before`, the request's argument
    /// at `valueIndex`, and `after`. A large off-heap argument is not copied.
    public void propagateAround(byte[][] before, int valueIndex, byte[]... after) {
        changes.propagateInstead(new Rewrite(before, request, valueIndex, after));
    }

    /// Propagates the request though it changed no key, as PUBLISH does.
    public void propagateAnyway() {
        changes.forcePropagation();
    }

    /// Prevents verbatim propagation, for a request that would have a different effect on a replica.
    public void propagateNoRequest() {
        changes.suppressRequest();
    }

    public void propagateNothing() {
        changes.suppressPropagation();
    }
}
