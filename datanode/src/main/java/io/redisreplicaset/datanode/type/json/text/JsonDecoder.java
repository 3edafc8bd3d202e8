package io.redisreplicaset.datanode.type.json.text;

/// Decodes exactly one value, whose bytes may be split anywhere. Both methods throw [InvalidJsonException].
public interface JsonDecoder {
    /// Decodes the next bytes. The array is borrowed.
    void feed(byte[] bytes, int offset, int length);

    /// Checks that the value is complete.
    void finish();
}
