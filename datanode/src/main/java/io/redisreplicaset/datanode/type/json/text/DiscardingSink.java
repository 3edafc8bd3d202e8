package io.redisreplicaset.datanode.type.json.text;

final class DiscardingSink implements JsonSink {
    @Override
    public void nullValue() {}

    @Override
    public void bool(boolean value) {}

    @Override
    public void integer(long value) {}

    @Override
    public void unsigned(long value) {}

    @Override
    public void floating(double value) {}

    @Override
    public void stringPart(byte[] bytes, int offset, int length) {}

    @Override
    public void string(byte[] bytes, int offset, int length) {}

    @Override
    public void beginArray() {}

    @Override
    public void beginObject() {}

    @Override
    public void end() {}
}
