package io.redisreplicaset.datanode.type.json.path;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.memory.CheckedMemory;
import io.redisreplicaset.datanode.structure.KeyHash;
import io.redisreplicaset.datanode.type.json.store.JsonNode;
import io.redisreplicaset.datanode.type.json.store.JsonReader;
import io.redisreplicaset.datanode.value.EncodingLimits;
import io.redisreplicaset.datanode.value.ValueParts;
import java.nio.ByteBuffer;
import java.util.StringJoiner;

/// Parses the documents of a test. They stay valid until this is closed.
final class Documents implements AutoCloseable {
    private final CheckedMemory memory = CheckedMemory.reserve();
    private final ValueParts parts = new ValueParts(memory, new KeyHash(1, 2), new EncodingLimits());

    JsonNode of(String json) {
        return new JsonReader()
                .read(parts, ByteBuffer.wrap(json.getBytes(UTF_8)), null, _ -> {})
                .node();
    }

    static JsonPath path(String text) {
        return JsonPath.parse(text.getBytes(UTF_8));
    }

    /// Returns the reply of JSON.GET. An error starts with `-`.
    static String get(JsonNode document, String text) {
        try {
            JsonPath path = path(text);
            if (path.isLegacy()) {
                JsonNode first = path.first(document, new PathBudget());
                return first == null ? "-ERR Path does not exist" : first.toString();
            }
            var matches = new StringJoiner(",", "[", "]");
            path.forEach(document, new PathBudget(), match -> {
                matches.add(match.toString());
                return true;
            });
            return matches.toString();
        } catch (ErrorReply e) {
            return "-" + e.text();
        }
    }

    @Override
    public void close() {
        memory.close();
    }
}
