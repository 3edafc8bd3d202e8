package io.redisreplicaset.datanode.value.extended;

import java.nio.ByteBuffer;

/// Turns fields into the input of a hash function. Different fields give different bytes, and it does not matter in
/// which parts a string arrives.
public final class FieldBytes implements FieldSink {
    /// Receives the bytes. The array is borrowed.
    @FunctionalInterface
    public interface Output {
        void write(byte[] bytes, int offset, int length);
    }

    private final Output out;
    private final ByteBuffer tagged = ByteBuffer.allocate(Byte.BYTES + Long.BYTES);

    public FieldBytes(Output out) {
        this.out = out;
    }

    @Override
    public void unsigned(long value) {
        write('u', value);
    }

    @Override
    public void floating(double value) {
        write('d', Double.doubleToLongBits(value));
    }

    @Override
    public void beginString(long length) {
        write('s', length);
    }

    @Override
    public void bytes(byte[] bytes, int offset, int length) {
        out.write(bytes, offset, length);
    }

    @Override
    public void end() {}

    private void write(char tag, long number) {
        tagged.put(0, (byte) tag).putLong(1, number);
        out.write(tagged.array(), 0, tagged.capacity());
    }
}
