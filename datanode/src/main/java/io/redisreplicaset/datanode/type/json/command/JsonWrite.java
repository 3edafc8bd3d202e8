package io.redisreplicaset.datanode.type.json.command;

import io.redisreplicaset.datanode.buffer.BufferMemory;
import io.redisreplicaset.datanode.command.CommandHandler;
import io.redisreplicaset.datanode.command.HeapBudget;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.notify.KeyspaceEvents;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.type.json.dialect.JsonImportRules;
import io.redisreplicaset.datanode.type.json.path.Match;
import io.redisreplicaset.datanode.type.json.store.JsonDocument;
import io.redisreplicaset.datanode.type.json.store.JsonEdits;
import io.redisreplicaset.datanode.type.json.store.JsonInput;
import io.redisreplicaset.datanode.type.json.store.JsonLocation;
import io.redisreplicaset.datanode.type.json.store.JsonNode;
import io.redisreplicaset.datanode.type.json.store.LocationLog;
import io.redisreplicaset.datanode.type.json.text.FloatPrecision;
import io.redisreplicaset.datanode.type.json.text.InvalidJsonException;
import io.redisreplicaset.datanode.value.ExtendedType;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// The plan of one write command. Its handler queues edits and their [Effect]s, and writes the reply. Nothing changes
/// until the handler has returned and all memory is reserved, so a command that fails has changed nothing. The
/// one exception is [#commitOnError].
final class JsonWrite implements AutoCloseable {
    /// The heap of a [Draft] or [Target] in its map, and of each step of its location.
    private static final int RECORD_HEAP_BYTES = 192;

    private static final int STEP_HEAP_BYTES = 24;

    /// The heap of a parsed argument, besides its bytes.
    private static final int INPUT_HEAP_BYTES = 160;

    /// A larger parsed argument is off the heap.
    private static final int MAX_HEAP_INPUT_BYTES = 8 * 1024;

    /// Printing a path takes up to this many times the bytes of its names, because of escapes and copies.
    private static final int PATH_COPIES = 5;

    /// The record of a key and its share of the hash table, besides its name.
    private static final int KEY_BYTES = 128;

    /// Turns the planning part of a command into its handler.
    record Factory(ExtendedType type, JsonCodec codec) {
        /// @param event the keyspace notification for each changed key
        CommandHandler handler(String event, BiConsumer<Invocation, JsonWrite> plan) {
            return in -> run(in, event, plan);
        }

        private void run(Invocation in, String event, BiConsumer<Invocation, JsonWrite> plan) {
            JsonImportRules.checkDocuments(in);
            try (JsonWrite write = new JsonWrite(this, in)) {
                try {
                    plan.accept(in, write);
                } catch (ErrorReply failed) {
                    if (write.commitsOnError) {
                        write.commit(event);
                    }
                    throw failed;
                }
                write.commit(event);
            } catch (InvalidJsonException beyondLimit) {
                throw new ErrorReply("ERR " + beyondLimit.getMessage());
            }
        }
    }

    private record Creation(int keyIndex, JsonDocument document) {}

    private final Factory factory;
    private final Invocation in;
    private final HeapBudget budget;
    private final JsonEdits edits;
    private final List<JsonInput> inputs = new ArrayList<>();
    private final LocationLog<Effect> effects = new LocationLog<>();

    /// The new documents that no key owns yet.
    private final Deque<Creation> creations = new ArrayDeque<>(1);

    private long inputBytes;

    /// The heap that has been reserved for the edits and effects.
    private long planBytes;

    /// The bytes of the member names in the longest path of an effect.
    private long longestPathBytes;

    /// The buffer space that the effects take when they are propagated.
    private long effectBytes;

    /// Whether a replayed write has found no heap to reserve.
    private boolean isOverBudget;

    private boolean commitsOnError;
    private @Nullable StoredKey deleted;
    private @Nullable JsonNode operand;

    private JsonWrite(Factory factory, Invocation in) {
        this.factory = factory;
        this.in = in;
        this.budget = new HeapBudget(in);
        this.edits = new JsonEdits(in.node().keyspace().values(), in.database()::freeValue);
    }

    /// See [JsonCodec#readValue]. The result is closed with this plan.
    JsonInput readValue(int index, @Nullable FloatPrecision precision) {
        return keep(factory.codec().readValue(in, index, precision));
    }

    /// The command's only operand. It is parsed on first use, because RedisJSON accepts any text if nothing matches.
    JsonNode operand(int index) {
        if (operand == null) {
            operand = keep(factory.codec().readOperand(in, index)).node();
        }
        return operand;
    }

    private JsonInput keep(JsonInput input) {
        inputs.add(input);
        long bytes = input.node().memoryBytes();
        inputBytes += bytes;
        takeHeap(INPUT_HEAP_BYTES + Math.min(bytes, MAX_HEAP_INPUT_BYTES));
        return input;
    }

    /// Finds the matches of a path.
    List<Match> locate(PathArgument path, JsonDocument document) {
        List<Match> matches = path.locate(document.node());
        in.spend(matches.size());
        return matches;
    }

    /// Accounts for the heap and the time of a [Draft] or [Target] that is kept for a location.
    void consider(JsonLocation location) {
        byte[] name = location.isRoot() ? null : location.name();
        takeHeap(RECORD_HEAP_BYTES + (long) location.depth() * STEP_HEAP_BYTES + (name == null ? 0L : name.length));
        in.spend(1);
    }

    /// Returns the edits, after accounting for the earlier ones. Call it for each edit.
    JsonEdits edits() {
        accountForPlan();
        return edits;
    }

    /// Queues storing a new document under a key. An existing key keeps its TTL.
    JsonDocument create(int keyIndex, JsonInput value) {
        JsonDocument document = value.toDocument(factory.type());
        creations.add(new Creation(keyIndex, document));
        return document;
    }

    /// Queues the deletion of the first key, with its effect.
    void delete(StoredKey key) {
        deleted = key;
        add(Effect.of(Effect.Name.DEL, JsonLocation.ROOT));
    }

    /// Adds the effect of queued edits. It must be valid after the effects before it, because a replica that fails to
    /// apply it needs a full sync.
    void add(Effect effect) {
        in.spend(1);
        long pathBytes = effect.nameBytes();
        if (pathBytes > longestPathBytes) {
            takeHeap(PATH_COPIES * (pathBytes - longestPathBytes));
            longestPathBytes = pathBytes;
        }
        effectBytes += effect.bufferBytes(in.request());
        effect.addTo(effects);
        accountForPlan();
    }

    private void accountForPlan() {
        long bytes = edits.heapBytes() + effects.heapBytes();
        takeHeap(bytes - planBytes);
        planBytes = bytes;
    }

    /// Lets the edits so far take effect although the handler is about to throw an error. A command from an upstream
    /// is exempt, because it has no effects that could describe a part of it.
    void commitOnError() {
        commitsOnError = !in.client().isUpstream();
    }

    /// A replayed write goes on without the reservation. The master had the memory, and refusing would cost a full
    /// sync.
    void takeHeap(long bytes) {
        try {
            if (!isOverBudget) {
                budget.take(bytes);
            }
        } catch (ErrorReply refused) {
            if (!in.client().isUpstream() || in.client().foreignSource().isPresent()) {
                throw refused;
            }
            isOverBudget = true;
        }
    }

    private void commit(String event) {
        if (effects.size() == 0) {
            return;
        }
        // A command from an upstream is forwarded as it came.
        boolean propagatesEffects = !in.client().isUpstream();
        if (propagatesEffects && (effects.size() > 1 || longestPathBytes > BufferMemory.CHUNK_BYTES)) {
            requireBufferSpace();
        }
        applyEdits();
        int[] lastKey = {0};
        effects.forEach((effect, location, words) -> {
            if (effect.keyIndex() != lastKey[0]) {
                lastKey[0] = effect.keyIndex();
                in.touched(effect.keyIndex());
                in.event(KeyspaceEvents.MODULE, event, effect.keyIndex());
            }
            if (propagatesEffects) {
                effect.at(location, words).propagate(in);
            }
        });
        in.changed(effects.size());
    }

    /// The dispatcher has reserved buffers only for the size of the request.
    private void requireBufferSpace() {
        in.spend(JsonCodec.steps(effectBytes));
        if (effectBytes > BufferMemory.CHUNK_BYTES && !in.node().changeBuffer().hasSpace(0, effectBytes)) {
            throw HeapBudget.tooManyChanges();
        }
    }

    private void applyEdits() {
        long keyBytes = 0;
        for (Creation creation : creations) {
            keyBytes += KEY_BYTES + (long) in.request().length(creation.keyIndex());
        }
        edits.reserve(keyBytes);
        edits.apply();
        // The edits come first, because they may refer to a document that a later part of JSON.MSET replaces.
        while (!creations.isEmpty()) {
            Creation creation = creations.getFirst();
            in.put(creation.keyIndex(), creation.document(), StoredKey.SAME_EXPIRY);
            creations.removeFirst();
        }
        if (deleted != null) {
            in.database().remove(deleted);
        }
    }

    @Override
    public void close() {
        creations.forEach(creation -> creation.document().discard());
        inputs.forEach(JsonInput::close);
        if (effects.size() > 1 || inputBytes > MAX_HEAP_INPUT_BYTES) {
            // The command may have taken more than the size of its request from the memory reserved for writes.
            in.node().keyspace().wasFilled();
        }
    }
}
