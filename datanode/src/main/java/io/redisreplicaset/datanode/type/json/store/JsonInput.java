package io.redisreplicaset.datanode.type.json.store;

import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.value.CollectionValue;
import io.redisreplicaset.datanode.value.ExtendedType;
import io.redisreplicaset.datanode.value.ValueParts;

/// A decoded value that belongs to no key. It is on the heap if it is inline. Otherwise it is off the heap, until
/// [#close] frees it.
public final class JsonInput implements AutoCloseable {
    private final ValueParts parts;
    private final JsonNode node;

    /// The block of a value off the heap, while this input owns it; otherwise 0.
    private int block;

    private JsonInput(ValueParts parts, JsonNode node, int block) {
        this.parts = parts;
        this.node = node;
        this.block = block;
    }

    static JsonInput onHeap(ValueParts parts, PackedBuffer value) {
        return new JsonInput(parts, JsonNode.ofBuffer(value), 0);
    }

    static JsonInput offHeap(ValueParts parts, int block) {
        Memory memory = parts.memory();
        return new JsonInput(parts, new JsonNode(memory, Block.start(memory, block), parts), block);
    }

    public JsonNode node() {
        return node;
    }

    /// Turns the value into a document, which the caller must store or discard. A large value is not copied, so call
    /// this only once. [#node] stays valid until that document changes.
    ///
    /// @throws MemoryRefusedException if there is no memory for it
    public JsonDocument toDocument(ExtendedType type) {
        int root = block;
        if (node.data instanceof PackedBuffer value) {
            parts.memory().reserveForElement(value.length());
            root = Block.create(parts.memory(), value.bytes(), 0, value.length(), false);
        } else if (block == 0) {
            throw new IllegalStateException("the input is closed, or is already a document");
        }
        block = 0;
        return new JsonDocument(type, parts, root, CollectionValue.Holder.DETACHED);
    }

    @Override
    public void close() {
        if (block != 0) {
            TreeFreer.ofBlock(parts.memory(), block).finish();
            block = 0;
        }
    }
}
