package io.redisreplicaset.datanode.type.json.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.memory.CheckedMemory;
import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.structure.KeyHash;
import io.redisreplicaset.datanode.type.json.JsonType;
import io.redisreplicaset.datanode.value.CollectionValue;
import io.redisreplicaset.datanode.value.EncodingLimits;
import io.redisreplicaset.datanode.value.ValueParts;
import java.nio.ByteBuffer;

/// Documents without a keyspace, on memory that checks each access.
final class Documents implements AutoCloseable {
    final Memory memory = CheckedMemory.reserve();
    final ValueParts parts = new ValueParts(memory, new KeyHash(1, 2), new EncodingLimits());
    private final JsonReader reader = new JsonReader();

    JsonInput input(String text) {
        return input(DocumentModel.bytes(text));
    }

    JsonInput input(byte[] text) {
        return reader.read(parts, ByteBuffer.wrap(text), null, _ -> {});
    }

    JsonDocument document(String text) {
        try (JsonInput input = input(text)) {
            return input.toDocument(new JsonType());
        }
    }

    /// Parses a text and prints it again.
    String reprint(String text) {
        try (JsonInput input = input(text)) {
            return input.node().toString();
        }
    }

    JsonEdits edits() {
        return new JsonEdits(parts, CollectionValue::discard);
    }

    @Override
    public void close() {
        long leaked = memory.usedBytes();
        memory.close();
        assertThat(leaked).as("leaked bytes").isZero();
    }
}
