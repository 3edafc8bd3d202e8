package io.redisreplicaset.datanode.type.json.command;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.type.json.store.JsonDocument;
import io.redisreplicaset.datanode.type.json.store.JsonNode;
import org.jspecify.annotations.Nullable;

/// Reads the keys, integers and options that several JSON commands take.
final class JsonArguments {
    private JsonArguments() {}

    /// The key's document; null if the key is null.
    ///
    /// @throws ErrorReply the key has another type
    static @Nullable JsonDocument document(Invocation in, @Nullable StoredKey key) {
        JsonDocument document = documentOrNull(in, key);
        if (document == null && key != null) {
            throw JsonErrors.wrongKeyType();
        }
        return document;
    }

    /// The key's document; null if the key is null or has another type.
    static @Nullable JsonDocument documentOrNull(Invocation in, @Nullable StoredKey key) {
        return key != null && key.isExtended() && in.database().collection(key) instanceof JsonDocument document
                ? document
                : null;
    }

    /// The document of the first key, for reading; null if the key is missing.
    static @Nullable JsonNode root(Invocation in) {
        JsonDocument document = document(in, in.lookupRead(1));
        return document == null ? null : document.node();
    }

    /// The document of the first key, for writing.
    ///
    /// @throws ErrorReply the key is missing
    static JsonDocument existing(Invocation in) {
        JsonDocument document = document(in, in.lookupWrite(1));
        if (document == null) {
            throw JsonErrors.noKey();
        }
        return document;
    }

    static long integer(Invocation in, int index) {
        return in.longArgument(index, Long.MIN_VALUE, Long.MAX_VALUE, "Couldn't parse as integer");
    }

    /// Returns `index`, which is the position of an option's value.
    ///
    /// @throws ErrorReply the request ends before it
    static int required(Invocation in, int index) {
        if (index >= in.count()) {
            throw JsonErrors.wrongArity(in);
        }
        return index;
    }

    /// Checks the value of the FORMAT option of JSON.SET and JSON.MERGE.
    static void requireTextFormat(Invocation in, int index) {
        switch (in.text(required(in, index))) {
            case "JSON", "STRING" -> {}
            case "BSON" -> throw new ErrorReply("ERR FORMAT BSON is not supported. Send JSON text");
            default -> throw new ErrorReply("ERR wrong format");
        }
    }

    /// Resolves an index that may count from the end to the nearest element of a non-empty array.
    static int nearestElement(long index, int size) {
        return Math.clamp(index < 0 ? size + index : index, 0, size - 1);
    }
}
