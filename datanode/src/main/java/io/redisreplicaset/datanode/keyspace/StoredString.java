package io.redisreplicaset.datanode.keyspace;

import io.redisreplicaset.datanode.text.DecimalText;
import io.redisreplicaset.datanode.value.Encoding;
import io.redisreplicaset.datanode.value.StoredBytes;

/// The string that a [StoredKey] has as its value.
public final class StoredString implements StoredBytes {
    private final StoredKey key;

    StoredString(StoredKey key) {
        this.key = key;
    }

    /// Whether the string has the `int` encoding.
    public boolean isNumber() {
        return key.encoding() == Encoding.INT;
    }

    /// The integer value. Requires [#isNumber].
    public long number() {
        return key.data().getLong(key.valueAt());
    }

    long at() {
        return key.valueAt();
    }

    /// The length in bytes; for an integer, the length of its decimal text.
    @Override
    public int length() {
        return isNumber() ? DecimalText.length(number()) : key.valueLength();
    }

    @Override
    public byte[] bytes() {
        return isNumber() ? DecimalText.bytes(number()) : key.data().copyOf(key.valueAt(), length(), true);
    }

    @Override
    public void copyOut(int from, byte[] to, int offset, int count) {
        if (isNumber()) {
            System.arraycopy(DecimalText.bytes(number()), from, to, offset, count);
        } else {
            key.data().copyOut(key.valueAt() + from, to, offset, count);
        }
    }
}
