package io.redisreplicaset.datanode.type.json.text;

/// Receives one JSON value in document order. An object's content is a name, which is a string, then a value, and so
/// on. Strings are valid UTF-8 once their parts are joined. Arrays of bytes are borrowed.
public interface JsonSink {
    /// The most arrays and objects that may be open at once. Decoders enforce it.
    int MAX_DEPTH = 128;

    void nullValue();

    void bool(boolean value);

    void integer(long value);

    /// Receives the bits of an unsigned 64-bit integer.
    void unsigned(long value);

    /// Receives a finite number.
    void floating(double value);

    /// Receives a part of a string that is not its last.
    void stringPart(byte[] bytes, int offset, int length);

    /// Receives a whole string, or its last part.
    void string(byte[] bytes, int offset, int length);

    void beginArray();

    void beginObject();

    /// Ends the innermost array or object.
    void end();

    /// Returns a sink that ignores everything, for validation.
    static JsonSink discarding() {
        return new DiscardingSink();
    }
}
