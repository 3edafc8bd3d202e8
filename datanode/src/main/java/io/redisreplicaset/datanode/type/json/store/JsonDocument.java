package io.redisreplicaset.datanode.type.json.store;

import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.memory.MemoryRefusedException;
import io.redisreplicaset.datanode.type.json.text.JsonSink;
import io.redisreplicaset.datanode.value.ExtendedType;
import io.redisreplicaset.datanode.value.ExtendedValue;
import io.redisreplicaset.datanode.value.ValueParts;
import org.jspecify.annotations.Nullable;

/// The value of a JSON key: a view of the [Block] that holds the root value. [JsonEdits] changes it.
public final class JsonDocument extends ExtendedValue {
    /// The [code][ExtendedType#code] of the JSON type.
    public static final int CODE = 1;

    /// The most levels of arrays and objects.
    public static final int MAX_DEPTH = JsonSink.MAX_DEPTH;

    private final ExtendedType type;
    private @Nullable TreeFreer freer;

    public JsonDocument(ExtendedType type, ValueParts parts, int root, Holder holder) {
        super(parts, root, holder);
        this.type = type;
    }

    @Override
    public ExtendedType type() {
        return type;
    }

    private Memory memory() {
        return parts().memory();
    }

    /// The root value.
    public JsonNode node() {
        return new JsonNode(memory(), Block.start(memory(), root()), parts());
    }

    /// Returns the value at a location, or null if there is none.
    public @Nullable JsonNode find(JsonLocation location) {
        if (location.isRoot()) {
            return node();
        }
        JsonNode parent = find(location.parent());
        if (parent == null) {
            return null;
        }
        byte[] name = location.name();
        return name == null ? parent.element(location.index()) : parent.member(name);
    }

    void rootMoved(int root) {
        moveRoot(root);
    }

    /// Always 1: a document is one value, and even an empty container keeps its key.
    @Override
    public long size() {
        return 1;
    }

    @Override
    public long bytes(int samples) {
        Memory memory = memory();
        long nested = isLarge()
                ? TreeHeader.nestedFootprint(memory, Block.start(memory, root()), Block.end(memory, root()))
                : 0;
        return memory.sizeOf(root()) + nested;
    }

    @Override
    public boolean isLarge() {
        return Block.hasTrees(memory(), root());
    }

    @Override
    public JsonDocument copy() {
        long bytes = bytes(0);
        if (!memory().affords(bytes) || !memory().prepare(bytes)) {
            throw new MemoryRefusedException("not enough memory to copy a document of " + bytes + " bytes");
        }
        return new JsonDocument(type, parts(), new TreeCopier(parts()).copyBlock(root()), Holder.DETACHED);
    }

    @Override
    public boolean freeIncrementally() {
        if (freer == null) {
            if (!isLarge()) {
                memory().free(root());
                return true;
            }
            freer = TreeFreer.ofBlock(memory(), root());
        }
        return freer.step();
    }

    @Override
    public long compact(long from) {
        TreeCompactor compactor = new TreeCompactor(memory());
        if (from == 0) {
            moveRoot(compactor.moveIfSparse(root()));
        }
        // The cursor may stem from another value that had this key.
        return compactor.compactTrees(root(), Math.clamp(from, 0, Integer.MAX_VALUE));
    }
}
