package io.redisreplicaset.datanode.type.json;

import io.redisreplicaset.datanode.type.json.store.JsonBuilder;
import io.redisreplicaset.datanode.type.json.store.JsonDocument;
import io.redisreplicaset.datanode.type.json.store.JsonInput;
import io.redisreplicaset.datanode.value.ExtendedType;
import io.redisreplicaset.datanode.value.ExtendedValue;
import io.redisreplicaset.datanode.value.ValueBuilder;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Builds a document from its RDB fields.
final class DocumentLoader extends DocumentDecoder implements ValueBuilder {
    private final ExtendedType type;
    private final JsonBuilder builder;
    private @Nullable JsonDocument document;

    DocumentLoader(ExtendedType type, JsonBuilder builder, int rdbVersion) {
        super(builder, rdbVersion);
        this.type = type;
        this.builder = builder;
    }

    @Override
    void onComplete() {
        try (JsonInput input = builder.build()) {
            document = input.toDocument(type);
        }
    }

    @Override
    public ExtendedValue value() {
        return Objects.requireNonNull(document, "the document is not complete");
    }

    @Override
    public void discard() {
        builder.discard();
        if (document != null) {
            document.discard();
            document = null;
        }
    }
}
