package io.redisreplicaset.datanode.engine.snapshot;

import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.engine.limits.LoadMemoryBudget;
import io.redisreplicaset.datanode.engine.port.Environment;
import io.redisreplicaset.datanode.engine.state.DatasetState;
import io.redisreplicaset.datanode.engine.state.Functions;
import io.redisreplicaset.datanode.engine.state.RuntimeState;
import io.redisreplicaset.datanode.keyspace.ChunkedStringBuilder;
import io.redisreplicaset.datanode.keyspace.Database;
import io.redisreplicaset.datanode.keyspace.Keyspace;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.keyspace.StringBatchInserter;
import io.redisreplicaset.datanode.modules.ModuleState;
import io.redisreplicaset.datanode.persistence.digest.Digest;
import io.redisreplicaset.datanode.persistence.rdb.CollectionBuilder;
import io.redisreplicaset.datanode.persistence.rdb.IdempotencyRecord;
import io.redisreplicaset.datanode.persistence.rdb.RdbFormatException;
import io.redisreplicaset.datanode.persistence.rdb.RdbReader;
import io.redisreplicaset.datanode.persistence.rdb.RdbString;
import io.redisreplicaset.datanode.persistence.rdb.RdbVisitor;
import io.redisreplicaset.datanode.persistence.rdb.StreamBuilder;
import io.redisreplicaset.datanode.script.FunctionLibraries;
import io.redisreplicaset.datanode.value.CollectionValue;
import io.redisreplicaset.datanode.value.ExtendedType;
import io.redisreplicaset.datanode.value.StreamRestorer;
import io.redisreplicaset.datanode.value.StreamValue;
import io.redisreplicaset.datanode.value.ValueBuilder;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Loads an RDB directly into a keyspace, without creating Java objects for keys or values.
final class RdbKeyspaceLoader implements RdbVisitor {
    private static final int MAX_SHOWN_KEY_BYTES = 128;
    private static final int MAX_SHOWN_EMPTY_KEYS = 10;
    private static final int MAX_SHOWN_SKIPS = 100;
    private static final int ABSENT = -1;

    /// The minimum size of a key in an RDB: a type byte and two string lengths.
    private static final int MIN_BYTES_A_KEY = 3;

    /// The hash table is presized for at most one key per this many free bytes, whatever key count the RDB claims.
    /// At 8 bytes per key, it then takes at most 1/8 of the free memory.
    private static final int FREE_BYTES_PER_KEY = 64;

    private final Environment env;
    private final Functions functions;
    private final Keyspace target;
    private final FunctionLibraries libraries;
    private final SnapshotLoad.Mode mode;
    private final SnapshotLoad.Listener listener;
    private final LoadMemoryBudget budget;
    private final long nowMillis;
    private final RdbReader reader;
    private final SnapshotAux aux = new SnapshotAux();
    private final RuntimeState runtimeState = new RuntimeState();
    private @Nullable RdbMetadata metadata;
    private Database database;
    private StringBatchInserter strings;
    private long keysToReserve;

    /// The index of the next database whose hash table may need shrinking.
    private int trimmed;

    private long keysAnnounced;
    private long keysLoaded;
    private long keysExpired;
    private long keysEmpty;
    private long skips;
    private @Nullable ChunkedStringBuilder arriving;
    private @Nullable CollectionValue filling;
    private @Nullable CollectionBuilder builder;
    private @Nullable ValueBuilder extendedBuilder;

    /// The key of the last stream; null if that stream was skipped.
    private byte @Nullable [] streamKey;

    // The current key's LRU idle time, as read from the RDB.
    private long idleSeconds = ABSENT;
    private int frequency = ABSENT;

    RdbKeyspaceLoader(
            Environment env,
            Functions functions,
            DatasetState datasetState,
            Keyspace target,
            FunctionLibraries libraries,
            SnapshotLoad.Mode mode,
            SnapshotLoad.Listener listener,
            LoadMemoryBudget budget) {
        this.env = env;
        this.functions = functions;
        this.target = target;
        this.libraries = libraries;
        this.mode = mode;
        this.listener = listener;
        this.budget = budget;
        this.nowMillis = env.clock().unixMillis();
        target.access().now(nowMillis);
        this.database = target.database(0);
        this.strings = database.newStrings();
        this.reader =
                new RdbReader(this, env.settings().isOn(Directives.RDB_CHECKSUM) && !datasetState.skipsChecksums());
    }

    @Override
    public void reserveHeap(long bytes) {
        if (builder != null) {
            builder.forgetLastElement();
        }
        target.memory().reserveHeapForLoad(bytes);
    }

    RdbReader reader() {
        return reader;
    }

    RuntimeState runtimeState() {
        return runtimeState;
    }

    long keysAnnounced() {
        return keysAnnounced;
    }

    Optional<Digest> digest() {
        return aux.digest();
    }

    long keysLoaded() {
        return keysLoaded;
    }

    /// The number of keys skipped because they had expired.
    long keysExpired() {
        return keysExpired;
    }

    /// The number of keys skipped because they had no elements.
    long keysEmpty() {
        return keysEmpty;
    }

    /// The RDB metadata read so far.
    RdbMetadata metadata() {
        RdbMetadata known = metadata;
        return known == null ? aux.metadata() : known;
    }

    /// Does one step of presizing the hash table for the announced keys.
    ///
    /// @return whether there was anything to do
    boolean presizeStep() {
        if (keysToReserve == 0) {
            return false;
        }
        if (database.reserve(keysToReserve)) {
            keysToReserve = 0;
        }
        target.endCommand();
        return true;
    }

    /// Does one step of shrinking hash tables that were presized for keys that were then skipped.
    ///
    /// @return whether there was anything to do
    boolean shrinkStep() {
        while (trimmed < target.databaseCount() && !target.database(trimmed).trim()) {
            trimmed++;
        }
        target.endCommand();
        return trimmed < target.databaseCount();
    }

    /// Frees the keys and partial values that have not been inserted yet.
    void discardPending() {
        strings.discard();
        ChunkedStringBuilder part = arriving;
        if (part != null) {
            arriving = null;
            part.discard();
        }
        CollectionValue value = filling;
        if (value != null) {
            discardPending(value);
        }
        ValueBuilder extended = extendedBuilder;
        if (extended != null) {
            extendedBuilder = null;
            extended.discard();
        }
    }

    private void discardPending(CollectionValue value) {
        filling = null;
        while (!value.freeIncrementally()) {
            // each call frees one slice of a large value
        }
    }

    /// Publishes the RDB metadata, which is complete at the first database or at EOF.
    void begin() {
        if (metadata == null) {
            RdbMetadata complete = aux.metadata();
            metadata = complete;
            describe(complete);
            listener.began(complete);
        }
    }

    private void describe(RdbMetadata complete) {
        env.log().notice("Loading RDB produced by version " + complete.version());
        if (complete.createdSeconds() >= 0) {
            env.log().notice("RDB age " + Math.max(0, nowMillis / 1000 - complete.createdSeconds()) + " seconds");
        }
        if (complete.memoryBytes() >= 0) {
            double megabytes = complete.memoryBytes() / 1024.0 / 1024.0;
            env.log().notice(String.format(Locale.ROOT, "RDB memory usage when created %.2f Mb", megabytes));
        }
    }

    // ---- Storing the keys and metadata that the RDB reader parses

    @Override
    public void auxBytes(String name, RdbString value) {
        if (!runtimeState.apply(name, value.copy())) {
            aux.add(name, value.text());
        }
    }

    @Override
    public void library(byte[] source) throws RdbFormatException {
        functions.read(source, libraries, mode.replacesKeys(), reader.offset());
    }

    @Override
    public void database(int index) throws RdbFormatException {
        SnapshotLoad.requireDatabase(index, target, reader.offset());
        begin();
        insert();
        database = target.database(index);
        strings = database.newStrings();
    }

    @Override
    public void sizes(long keys, long expiring) {
        keysAnnounced += keys;
        long believed = (budget.hardLimitBytes() - target.memory().usedBytes()) / FREE_BYTES_PER_KEY;
        if (mode.expectedBytes() != SnapshotLoad.Mode.UNKNOWN_SIZE) {
            believed = Math.min(believed, mode.expectedBytes() / MIN_BYTES_A_KEY);
        }
        keysToReserve = Math.clamp(keys, 0, Math.max(0, believed));
    }

    @Override
    public void leftBehind(ModuleState state) {
        runtimeState.leftBehind().add(state);
        skips++;
        if (skips <= MAX_SHOWN_SKIPS) {
            env.log().warning("Skipped while loading the RDB: " + state.describe());
        } else if (skips == MAX_SHOWN_SKIPS + 1) {
            env.log().warning("Skipped more while loading the RDB; run rrs-node --check on its source for a full list");
        }
    }

    @Override
    public void idle(long seconds) {
        idleSeconds = seconds;
    }

    @Override
    public void frequency(int count) {
        frequency = count;
    }

    private boolean hasAccessStats() {
        return idleSeconds != ABSENT || frequency != ABSENT;
    }

    private void resetAccessStats() {
        idleSeconds = ABSENT;
        frequency = ABSENT;
    }

    /// Called after inserting a collection or a long string. Checks that the key was not a duplicate, and restores
    /// its LRU/LFU data.
    private void onInserted(RdbString key, long keysBefore) throws RdbFormatException {
        if (database.size() == keysBefore) {
            requireReplacing(key.copy());
        }
        if (hasAccessStats()) {
            database.restoreAccessStats(Objects.requireNonNull(database.find(key.copy())), idleSeconds, frequency);
            resetAccessStats();
        }
        keysLoaded++;
    }

    @Override
    public void string(int index, RdbString key, RdbString value, long expireAtMillis) throws RdbFormatException {
        if (skipIfExpired(index, key, expireAtMillis)) {
            return;
        }
        if (strings.isFull()) {
            insert();
        }
        long expireAt = expiry(expireAtMillis);
        if (value.isNumber()) {
            strings.add(key.array(), key.offset(), key.length(), value.number(), expireAt);
        } else {
            strings.add(
                    key.array(), key.offset(), key.length(), value.array(), value.offset(), value.length(), expireAt);
        }
        if (hasAccessStats()) {
            strings.setLastAccessStats(idleSeconds, frequency);
            resetAccessStats();
        }
        keysLoaded++;
    }

    /// Inserts the pending batch of string keys into the hash table.
    void insert() throws RdbFormatException {
        byte[] again = strings.flush();
        if (again != null) {
            requireReplacing(again);
        }
    }

    @Override
    public Parts longString(int index, RdbString key, int length, long expireAtMillis) {
        if (skipIfExpired(index, key, expireAtMillis)) {
            return Parts.DISCARD;
        }
        ChunkedStringBuilder value = database.strings().beginChunked(length);
        arriving = value;
        return new Parts() {
            @Override
            public void next(RdbString part) {
                value.add(part.array(), part.offset(), part.length());
            }

            @Override
            public void end() throws RdbFormatException {
                arriving = null;
                insert();
                long before = database.size();
                database.strings().set(key.array(), key.offset(), key.length(), value, expiry(expireAtMillis));
                onInserted(key, before);
            }
        };
    }

    @Override
    public Elements elements(int index, RdbString key, Kind kind, long expireAtMillis) throws RdbFormatException {
        if (skipIfExpired(index, key, expireAtMillis)) {
            return Elements.DISCARD;
        }
        CollectionBuilder value = CollectionBuilder.of(kind, target.values());
        builder = value;
        filling = value.value();
        return new Elements() {
            @Override
            public void next(RdbString element) {
                value.next(element);
            }

            @Override
            public void score(double score) {
                value.score(score);
            }

            @Override
            public void time(long unixMillis) {
                value.time(unixMillis);
            }

            @Override
            public void end() throws RdbFormatException {
                if (value.hasDuplicates()) {
                    throw new RdbFormatException(
                            reader.offset(),
                            "each element once",
                            "key '" + shown(key.copy()) + "' with a duplicate element");
                }
                if (value.value().size() == 0) {
                    discardPending(value.value()); // a key without elements does not exist
                    noteEmpty(key);
                } else {
                    insert(key, value.value(), expiry(expireAtMillis));
                }
            }
        };
    }

    private void noteEmpty(RdbString key) {
        resetAccessStats();
        if (keysEmpty++ < MAX_SHOWN_EMPTY_KEYS) {
            env.log().warning("Loading RDB, skipping empty key: " + shown(key.copy()));
        }
    }

    @Override
    public Stream stream(int index, RdbString key, long expireAtMillis) throws RdbFormatException {
        if (skipIfExpired(index, key, expireAtMillis)) {
            streamKey = null;
            return Stream.DISCARD;
        }
        streamKey = key.copy();
        StreamRestorer filler = new StreamRestorer(target.values());
        filling = filler.stream();
        return new StreamBuilder(filler, reader::offset, () -> insert(key, filler.stream(), expiry(expireAtMillis)));
    }

    @Override
    public Fields extended(int index, RdbString key, ExtendedType type, int version, long expireAtMillis) {
        if (skipIfExpired(index, key, expireAtMillis)) {
            return Fields.DISCARD;
        }
        ValueBuilder value = type.builder(target.values(), version);
        extendedBuilder = value;
        return new Fields(value, () -> {
            extendedBuilder = null;
            insert(key, value.value(), expiry(expireAtMillis));
        });
    }

    @Override
    public void idempotency(IdempotencyRecord record) {
        target.memory().reserveForElement(record.size());
        StoredKey key = streamKey == null ? null : database.find(streamKey);
        if (key != null && key.isCollection() && database.collection(key) instanceof StreamValue stream) {
            record.applyTo(stream);
        }
    }

    private void insert(RdbString key, CollectionValue value, long expireAt) throws RdbFormatException {
        filling = value;
        insert();
        filling = null;
        long before = database.size();
        database.put(key.array(), key.offset(), key.length(), value, expireAt);
        onInserted(key, before);
    }

    private boolean skipIfExpired(int index, RdbString key, long expireAtMillis) {
        begin();
        if (!mode.dropsExpired() || expireAtMillis == NEVER || expireAtMillis >= nowMillis) {
            return false;
        }
        keysExpired++;
        resetAccessStats();
        listener.expired(index, key.copy());
        return true;
    }

    private static long expiry(long expireAtMillis) {
        return expireAtMillis == NEVER ? StoredKey.NO_EXPIRY : Math.max(0, expireAtMillis);
    }

    private void requireReplacing(byte[] key) throws RdbFormatException {
        if (!mode.replacesKeys()) {
            throw new RdbFormatException(
                    reader.offset(),
                    "each key once",
                    "key '" + shown(key) + "' of database " + database.index() + " again");
        }
    }

    private static String shown(byte[] key) {
        return new String(key, 0, Math.min(key.length, MAX_SHOWN_KEY_BYTES), StandardCharsets.UTF_8);
    }
}
