package io.redisreplicaset.datanode.command;

import io.redisreplicaset.datanode.buffer.BufferMemory;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.KeyBytes;
import io.redisreplicaset.datanode.command.notify.KeyspaceEvents;
import io.redisreplicaset.datanode.command.notify.PubSub;
import io.redisreplicaset.datanode.command.spec.CommandSpec;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.keyspace.ChunkedStringBuilder;
import io.redisreplicaset.datanode.keyspace.Database;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.keyspace.StoredString;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.text.FloatText;
import io.redisreplicaset.datanode.value.CollectionValue;
import io.redisreplicaset.datanode.value.ExtendedValue;
import io.redisreplicaset.datanode.value.HashValue;
import io.redisreplicaset.datanode.value.ListValue;
import io.redisreplicaset.datanode.value.SetValue;
import io.redisreplicaset.datanode.value.SortedSetValue;
import io.redisreplicaset.datanode.value.StreamValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.ObjLongConsumer;
import java.util.stream.IntStream;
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

    /// @param timeLimit aborts a command that runs too long. [#spend] calls it with the amount of work done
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
            Client client, CommandSpec spec, Request request, RespWriter reply, long unixMillis, long monotonicNanos) {
        this.client = client;
        this.spec = spec;
        this.request = request;
        this.reply = reply;
        database = node.keyspace().database(client.database());
        nowMillis = unixMillis;
        nowNanos = monotonicNanos;
        isInTransaction = false;
        changes.begin();
        if (!secrets.isEmpty()) {
            secrets.clear();
        }
    }

    /// Drops the references to the finished request and its replicated commands. They may be large, and the next
    /// request may need the heap.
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

    /// The commands available to this client. The data port and the Sentinel port each have their own.
    public CommandTable commands() {
        return node.commandsOf(client);
    }

    /// The Pub/Sub channels available to this client. The data port and the Sentinel port each have their own.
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

    /// Reports progress from a long loop, so that a command that runs too long can be aborted. One step is about
    /// one element lookup. Call this only before the command changes any data.
    ///
    /// @throws ErrorReply if this node is in a replica set and the command has reached its time limit
    public void spend(long steps) {
        timeLimit.accept(this, steps);
    }

    /// Whether the command runs inside EXEC or a script, where it must not block.
    public boolean isInTransaction() {
        return isInTransaction;
    }

    public void inTransaction() {
        isInTransaction = true;
    }

    /// Whether expired keys and fields still exist for this command, because another server decides when they go.
    public boolean seesExpired() {
        return client.isUpstream()
                || (client.isImportSource() && node.settings().isOn(Directives.IMPORT_MODE));
    }

    /// Whether the command was called from a script.
    public boolean isFromScript() {
        return isOfScripts;
    }

    /// Marks this instance as the one that runs the commands that scripts issue with `redis.call`.
    public void servesScripts() {
        isOfScripts = true;
    }

    // ---- Reading the request's arguments

    public int count() {
        return request.count();
    }

    public byte[] bytes(int index) {
        return request.bytes(index);
    }

    /// Copies the arguments in `[from, to)` into a new, modifiable list.
    public List<byte[]> bytes(int from, int to) {
        List<byte[]> arguments = new ArrayList<>(to - from);
        for (int i = from; i < to; i++) {
            arguments.add(bytes(i));
        }
        return arguments;
    }

    public String text(int index) {
        requireText(index);
        return request.text(index);
    }

    public List<String> texts(int from, int to) {
        return IntStream.range(from, to).mapToObj(this::text).toList();
    }

    /// Like [#text], but keeps bytes that are not valid UTF-8, as a password may have.
    public String losslessText(int index) {
        requireText(index);
        return request.losslessText(index);
    }

    /// Checks that the argument at `index` is within the length limit for text.
    ///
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

    /// Parses the argument at `index` as an integer.
    ///
    /// @throws ErrorReply if the argument is not an integer
    public long longArgument(int index) {
        if (!request.isLong(index)) {
            throw ErrorReply.notAnInteger();
        }
        return request.asLong(index);
    }

    /// Parses the argument at `index` as an integer within a range.
    ///
    /// @throws ErrorReply with `errorText` as its text, if the argument is not an integer from `min` to `max`
    public long longArgument(int index, long min, long max, String errorText) {
        if (!request.isLong(index) || request.asLong(index) < min || request.asLong(index) > max) {
            throw new ErrorReply(errorText);
        }
        return request.asLong(index);
    }

    /// Parses the argument at `index` as a floating-point number.
    ///
    /// @throws ErrorReply with `errorText` as its text, if the argument is not one
    public double doubleArgument(int index, String errorText) {
        double number = FloatText.parse(request.buffer(), request.offset(index), request.length(index));
        if (Double.isNaN(number)) {
            throw new ErrorReply(errorText);
        }
        return number;
    }

    // ---- Looking up, storing and deleting keys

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

    /// Returns the key's hash, or null if the key is null. Throws WRONGTYPE for other types.
    ///
    /// Clients do not see expired fields. Commands replicated from the master still do.
    public @Nullable HashValue hash(@Nullable StoredKey key) {
        if (key == null) {
            return null;
        }
        HashValue hash = compound(key, HashValue.class);
        return seesExpired() ? hash : hash.asOf(nowMillis);
    }

    /// The key's sorted set value; null if the key is null. Throws WRONGTYPE for other types.
    public @Nullable SortedSetValue sortedSet(@Nullable StoredKey key) {
        return key == null ? null : compound(key, SortedSetValue.class);
    }

    /// The key's stream value; null if the key is null. Throws WRONGTYPE for other types.
    public @Nullable StreamValue stream(@Nullable StoredKey key) {
        return key == null ? null : compound(key, StreamValue.class);
    }

    /// The key's value of an extended type, such as JSON; null if the key is null. Throws WRONGTYPE for other types.
    public <T extends ExtendedValue> @Nullable T extended(@Nullable StoredKey key, Class<T> type) {
        return key == null ? null : compound(key, type);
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

    /// Stores a new collection (such as a list or hash) under a key, and signals that the key was modified. The
    /// collection must not belong to another key.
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

    /// Sets a key to the text of a floating-point result, and keeps its TTL. Even a whole number such as `3` is
    /// stored as text, not with the `int` encoding.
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

    // ---- Blocking the client on keys, and parsing timeouts

    /// Whether a blocking command such as BLPOP should check this key for data. The first run checks every key.
    /// After the client is woken, only the key that woke it is checked.
    public boolean shouldCheckKey(int keyIndex) {
        KeyBytes changedKey = client.changedKey();
        return changedKey == null || Arrays.equals(changedKey.bytes(), request.bytes(keyIndex));
    }

    /// Whether this command was blocked and is now running again because a key changed. In that case it ignores
    /// keys of the wrong type instead of failing.
    public boolean hasWaited() {
        return client.retried() != null;
    }

    /// Blocks the client until one of these keys changes, then retries the request. Where blocking is not allowed,
    /// as in MULTI, it replies with null at once.
    ///
    /// @param timeoutNanos 0 for no timeout
    /// @param answersArray true if that immediate reply is a null array, false if it is a null string. A timeout
    ///     always replies with a null array
    public void waitForKeys(int firstKey, int lastKey, long timeoutNanos, boolean answersArray) {
        waitForKeys(request, firstKey, lastKey, timeoutNanos, answersArray, false);
    }

    /// Blocks the client until one of the keys changes, then runs a modified request. XREAD needs this, because its
    /// `$` must be replaced by the stream's last ID at the time of blocking.
    ///
    /// @param again the modified request, which must have the same keys
    /// @param needsKeys whether deleting one of the keys also wakes the client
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
        return BlockingArguments.nanosOfSeconds(this, index);
    }

    // ---- Recording what the command changed, and what to propagate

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

    /// Like [#propagateInstead], for any number of commands: they move to the [ChangeBuffer] in batches, and cannot be
    /// suppressed afterwards. Their keys must have been looked up, so that the DEL of an expired one comes first.
    public void propagateInBatches(byte[]... arguments) {
        propagateInstead(arguments);
        gatherFullBatch();
    }

    /// Like [#propagateInBatches(byte[]...)], for a command that consists of `head`, the request's arguments in
    /// `[from, to)`, and `tail`. The request's arguments are not copied.
    public void propagateInBatches(byte[][] head, int from, int to, byte[]... tail) {
        changes.propagateInstead(new Rewrite(head, request, from, to, tail));
        gatherFullBatch();
    }

    private void gatherFullBatch() {
        if (changes.heapBytes() >= BufferMemory.CHUNK_BYTES) {
            node.changeBuffer().gather(this);
            changes.onGathered();
        }
    }

    /// Like [#propagateInstead], but reuses one argument of the request, so that a large off-heap value is not
    /// copied. Replicas receive the arguments in `before`, then the request's argument at `valueIndex`, then those
    /// in `after`.
    public void propagateAround(byte[][] before, int valueIndex, byte[]... after) {
        changes.propagateInstead(new Rewrite(before, request, valueIndex, valueIndex + 1, after));
    }

    /// Propagates `head`, followed by the request's arguments from `tailIndex` on, which are not copied.
    public void propagateWithHead(byte[][] head, int tailIndex) {
        changes.propagateInstead(new Rewrite(head, request, tailIndex, count(), new byte[0][]));
    }

    /// Propagates the request though it changed no key, as PUBLISH does.
    public void propagateAnyway() {
        changes.forcePropagation();
    }

    /// Keeps the original request from being sent to replicas and the AOF. Use this if replaying the request would
    /// give a different result.
    public void propagateNoRequest() {
        changes.suppressRequest();
    }

    public void propagateNothing() {
        changes.suppressPropagation();
    }
}
