package io.redisreplicaset.datanode.type.json;

import io.redisreplicaset.datanode.type.json.text.CborDecoder;
import io.redisreplicaset.datanode.type.json.text.InvalidJsonException;
import io.redisreplicaset.datanode.type.json.text.JsonDecoder;
import io.redisreplicaset.datanode.type.json.text.JsonSink;
import io.redisreplicaset.datanode.type.json.text.TextDecoder;
import io.redisreplicaset.datanode.value.extended.FieldSink;
import io.redisreplicaset.datanode.value.extended.InvalidValueException;
import org.jspecify.annotations.Nullable;

/// Decodes the RDB fields of a document: one string, of text or of CBOR.
sealed class DocumentDecoder implements FieldSink permits DocumentLoader {
    static final int TEXT_VERSION = 3;
    static final int CBOR_VERSION = 4;

    private final JsonSink sink;
    private final boolean isText;
    private @Nullable JsonDecoder decoder;

    DocumentDecoder(JsonSink sink, int rdbVersion) {
        if (rdbVersion != TEXT_VERSION && rdbVersion != CBOR_VERSION) {
            throw new InvalidValueException(
                    "format version " + TEXT_VERSION + " or " + CBOR_VERSION, "format version " + rdbVersion);
        }
        this.sink = sink;
        this.isText = rdbVersion == TEXT_VERSION;
    }

    @Override
    public final void unsigned(long value) {
        throw notOneString("an integer field");
    }

    @Override
    public final void floating(double value) {
        throw notOneString("a floating-point field");
    }

    @Override
    public final void beginString(long length) {
        if (decoder != null) {
            throw notOneString("a second string field");
        }
        decoder = isText ? TextDecoder.ofSaved(sink, length) : new CborDecoder(sink);
    }

    @Override
    public final void bytes(byte[] bytes, int offset, int length) {
        try {
            decoder().feed(bytes, offset, length);
        } catch (InvalidJsonException invalid) {
            throw invalidContent(invalid);
        }
    }

    @Override
    public final void end() {
        try {
            decoder().finish();
            onComplete();
        } catch (InvalidJsonException invalid) {
            throw invalidContent(invalid);
        }
    }

    /// Called once the sink has received the whole document.
    void onComplete() {}

    private JsonDecoder decoder() {
        if (decoder == null) {
            throw notOneString("no string field");
        }
        return decoder;
    }

    private static InvalidValueException notOneString(String found) {
        return new InvalidValueException("one string field", found);
    }

    private InvalidValueException invalidContent(InvalidJsonException invalid) {
        return new InvalidValueException(
                isText ? "JSON text" : "CBOR", "unusable content (" + invalid.getMessage() + ")");
    }
}
