package io.redisreplicaset.datanode.value.extended;

/// Receives the RDB fields of one value in order. Each method may throw [InvalidValueException].
public interface FieldSink {
    /// Accepts and discards any fields.
    FieldSink DISCARD = new FieldSink() {
        @Override
        public void unsigned(long value) {}

        @Override
        public void floating(double value) {}

        @Override
        public void beginString(long length) {}

        @Override
        public void bytes(byte[] bytes, int offset, int length) {}

        @Override
        public void end() {}
    };

    /// The longest string field that an RDB can be read with.
    int MAX_STRING_BYTES = Integer.MAX_VALUE - 64;

    void unsigned(long value);

    void floating(double value);

    /// Starts a string field. Its bytes follow in any number of calls of [#bytes]. The length may be forged, so do not
    /// allocate by it.
    void beginString(long length);

    /// Receives the next part of a string field. The array is borrowed.
    void bytes(byte[] bytes, int offset, int length);

    /// Called after the last field.
    void end();
}
