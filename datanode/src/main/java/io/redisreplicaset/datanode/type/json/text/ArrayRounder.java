package io.redisreplicaset.datanode.type.json.text;

/// Rounds the elements of each array to a [FloatPrecision], up to the first element that is not a number.
final class ArrayRounder implements JsonSink {
    private final FloatPrecision precision;
    private final JsonSink target;

    /// Whether the innermost container is an array that holds only numbers so far.
    private boolean isRounding;

    ArrayRounder(FloatPrecision precision, JsonSink target) {
        this.precision = precision;
        this.target = target;
    }

    @Override
    public void integer(long value) {
        if (isRounding) {
            floating((double) value);
        } else {
            target.integer(value);
        }
    }

    @Override
    public void unsigned(long value) {
        if (isRounding) {
            floating(JsonNumbers.unsignedToDouble(value));
        } else {
            target.unsigned(value);
        }
    }

    @Override
    public void floating(double value) {
        target.floating(isRounding ? precision.round(value) : value);
    }

    @Override
    public void beginArray() {
        isRounding = true;
        target.beginArray();
    }

    @Override
    public void nullValue() {
        stopRounding().nullValue();
    }

    @Override
    public void bool(boolean value) {
        stopRounding().bool(value);
    }

    @Override
    public void stringPart(byte[] bytes, int offset, int length) {
        stopRounding().stringPart(bytes, offset, length);
    }

    @Override
    public void string(byte[] bytes, int offset, int length) {
        stopRounding().string(bytes, offset, length);
    }

    @Override
    public void beginObject() {
        stopRounding().beginObject();
    }

    @Override
    public void end() {
        stopRounding().end();
    }

    private JsonSink stopRounding() {
        isRounding = false;
        return target;
    }
}
