package io.redisreplicaset.datanode.type.json.store;

import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.memory.MemoryRefusedException;
import io.redisreplicaset.datanode.type.json.text.InvalidJsonException;
import io.redisreplicaset.datanode.value.CollectionValue;
import io.redisreplicaset.datanode.value.ValueParts;
import io.redisreplicaset.datanode.value.extended.FieldSink;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The edits of one command, to any number of documents, which happen all or not at all.
///
/// Adding an edit changes nothing, but may already throw [MemoryRefusedException]. [#apply] reserves the memory for all
/// of them, and then runs them in order. Each location is looked up when its edit runs, so it sees the earlier ones. An
/// edit whose location is missing by then, or holds another type, is skipped.
///
/// New values are copied during [#apply], so they must stay valid until then and must not be part of an edited
/// document. Use one [JsonDocument] object per key, since the root may move.
public final class JsonEdits {
    /// The engine leaves this much for any command, so smaller growth needs no check against the memory limit.
    private static final long UNCHECKED_BYTES = 64 * 1024;

    /// Queued edits are checked against the memory limit when they add this much, and each time that this doubles.
    private static final long FIRST_CHECK_BYTES = 1 << 20;

    /// The most that an edit allocates besides its value, when it creates a tree or splits a chunk.
    private static final long MAX_LAYOUT_BYTES = 16 * 1024;

    /// No change of layout makes a document more than this many times larger, given the margin of [Memory#prepare].
    private static final long MAX_LAYOUT_FACTOR = 4;

    /// The copy-on-write memory of an edit: its block, the headers and the B+ tree nodes above it.
    private static final long COPY_ON_WRITE_BYTES = 32 * 1024;

    private enum Action {
        SET,
        /// The detail is the packed value.
        SET_SCALAR,
        REMOVE,
        /// The detail is the index.
        INSERT,
        /// The detail is the first index and the end.
        REMOVE_RANGE,
        APPEND
    }

    /// The part of an edit that the matches of a path mostly share.
    private record Edit(JsonDocument document, Action action, List<JsonNode> values) {}

    private final ValueParts parts;
    private final Consumer<CollectionValue> lazyFree;
    private final LocationLog<Edit> edits = new LocationLog<>();
    private @Nullable JsonDocument lastDocument;
    private long addedBytes;
    private long addedTextBytes;

    /// The memory of the edited documents. One that is edited again after another counts twice.
    private long documentBytes;

    private int reservedEdits;
    private long nextCheckBytes = FIRST_CHECK_BYTES;

    /// The last value that was measured. A path with many matches sets the same one each time.
    private @Nullable JsonNode measured;

    private int measuredDepth;
    private long measuredBytes;
    private long measuredTextBytes;

    /// @param lazyFree takes over the large values that edits remove, and frees them in steps
    public JsonEdits(ValueParts parts, Consumer<CollectionValue> lazyFree) {
        this.parts = parts;
        this.lazyFree = lazyFree;
    }

    /// Replaces a value. If the last step is the name of a missing member, appends that member.
    ///
    /// @throws InvalidJsonException if the document would become too deep or too large
    public void set(JsonDocument document, JsonLocation location, JsonNode value) {
        measure(value, location.depth());
        byte[] name = location.name();
        addSet(document, location, value);
        if (name != null) {
            addedBytes += name.length + MemberIndex.ENTRY_BYTES;
            addedTextBytes += Extent.PUNCTUATION_BYTES + Extent.escapedLength(PackedBuffer.wrap(name), 0, name.length);
        }
        requireSavable(document);
    }

    /// Like [#set], for a location that holds `old`. Only the growth needs memory, so this can clear values and count
    /// in a full data node.
    public void replace(JsonDocument document, JsonLocation location, JsonNode old, JsonNode value) {
        measure(value, location.depth());
        addedBytes -= Math.min(measuredBytes, old.memoryBytes());
        addSet(document, location, value);
        requireSavable(document);
    }

    private void addSet(JsonDocument document, JsonLocation location, JsonNode value) {
        if (value.isSmallScalar()) {
            byte[] packed = new byte[Packed.length(value.data, value.at)];
            value.data.copyOut(value.at, packed, 0, packed.length);
            add(new Edit(document, Action.SET_SCALAR, List.of()), location, packed);
        } else {
            add(new Edit(document, Action.SET, List.of(value)), location, LocationLog.NO_DETAIL);
        }
    }

    /// Removes a member or an element.
    public void remove(JsonDocument document, JsonLocation location) {
        if (location.isRoot()) {
            throw new IllegalArgumentException("the root is removed with its key");
        }
        add(new Edit(document, Action.REMOVE, List.of()), location, LocationLog.NO_DETAIL);
    }

    /// Inserts elements before an index. An index beyond the end appends them.
    ///
    /// @throws InvalidJsonException if the document would become too deep or too large
    public void insert(JsonDocument document, JsonLocation array, int index, List<JsonNode> values) {
        for (JsonNode value : values) {
            measure(value, array.depth() + 1);
        }
        add(
                new Edit(document, Action.INSERT, values),
                array,
                ByteBuffer.allocate(Integer.BYTES).putInt(index).array());
        requireSavable(document);
    }

    /// Removes those elements in `[from, to)` that exist.
    public void removeRange(JsonDocument document, JsonLocation array, int from, int to) {
        byte[] range =
                ByteBuffer.allocate(2 * Integer.BYTES).putInt(from).putInt(to).array();
        add(new Edit(document, Action.REMOVE_RANGE, List.of()), array, range);
    }

    /// Appends one string to another.
    ///
    /// @throws InvalidJsonException if the document would become too large
    public void append(JsonDocument document, JsonLocation string, JsonNode suffix) {
        measure(suffix, 0);
        add(new Edit(document, Action.APPEND, List.of(suffix)), string, LocationLog.NO_DETAIL);
        requireSavable(document);
    }

    /// The heap of the queued edits.
    public long heapBytes() {
        return edits.heapBytes();
    }

    @SuppressWarnings("ReferenceEquality") // views have no other identity
    private void add(Edit edit, JsonLocation location, byte[] detail) {
        if (lastDocument != edit.document()) {
            lastDocument = edit.document();
            documentBytes += lastDocument.bytes(0);
        }
        edits.add(edit, location, detail);
    }

    @SuppressWarnings("ReferenceEquality")
    private void measure(JsonNode value, int levelsAbove) {
        if (value != measured) {
            refuseEarly();
            measured = value;
            measuredDepth = value.depth();
            measuredBytes = value.memoryBytes();
            measuredTextBytes = value.extent().textBytes();
        }
        if (levelsAbove + measuredDepth > JsonDocument.MAX_DEPTH) {
            throw InvalidJsonException.tooDeep();
        }
        addedBytes += measuredBytes;
        addedTextBytes += measuredTextBytes;
    }

    /// Measuring walks through a value. Without this check, a command that repeats large values at many matches would
    /// walk through far more than can be stored.
    private void refuseEarly() {
        if (addedBytes >= nextCheckBytes) {
            if (!parts.memory().affords(addedBytes)) {
                throw noMemoryFor(addedBytes);
            }
            nextCheckBytes = 2 * addedBytes;
        }
    }

    private static MemoryRefusedException noMemoryFor(long bytes) {
        return new MemoryRefusedException("not enough memory to add " + bytes + " bytes to a document");
    }

    private void requireSavable(JsonDocument document) {
        if (documentBytes * Extent.MAX_TEXT_PER_BYTE + addedTextBytes > FieldSink.MAX_STRING_BYTES) {
            Extent.requireSavable(document.node().extent().textBytes() + addedTextBytes);
        }
    }

    /// Reserves the memory for all edits so far, and `extraBytes` for the command's other changes, such as new keys.
    /// Removals are never refused.
    ///
    /// @throws MemoryRefusedException if the memory is not available
    public void reserve(long extraBytes) {
        long bytes = addedBytes + extraBytes;
        Memory memory = parts.memory();
        long copiedBytes = memory.hasSnapshot() ? Math.min(edits.size() * COPY_ON_WRITE_BYTES, 2 * documentBytes) : 0;
        // If only the copies do not fit, the snapshot gives way.
        boolean isAffordable = bytes + copiedBytes < UNCHECKED_BYTES
                || memory.affords(bytes + copiedBytes)
                || bytes < UNCHECKED_BYTES
                || memory.affords(bytes);
        long layoutBytes = Math.min(edits.size() * MAX_LAYOUT_BYTES, MAX_LAYOUT_FACTOR * (documentBytes + bytes));
        if (bytes > 0 && !(isAffordable && memory.prepare(bytes + layoutBytes))) {
            throw noMemoryFor(bytes);
        }
        reservedEdits = edits.size();
    }

    /// Runs all edits. Call it once.
    ///
    /// @throws MemoryRefusedException if the memory is not available; nothing has changed then
    public void apply() {
        if (reservedEdits != edits.size()) {
            reserve(0);
        }
        edits.forEach(this::run);
    }

    private void run(Edit edit, JsonLocation location, byte[] detail) {
        DocumentEditor editor = new DocumentEditor(edit.document(), parts, lazyFree);
        switch (edit.action()) {
            case SET -> editor.set(location, edit.values().getFirst());
            case SET_SCALAR -> editor.set(location, JsonNode.ofBuffer(PackedBuffer.wrap(detail)));
            case REMOVE -> editor.remove(location);
            case INSERT -> editor.insert(location, ByteBuffer.wrap(detail).getInt(), edit.values());
            case REMOVE_RANGE -> {
                ByteBuffer range = ByteBuffer.wrap(detail);
                editor.removeRange(location, range.getInt(), range.getInt());
            }
            case APPEND -> editor.append(location, edit.values().getFirst());
        }
    }
}
