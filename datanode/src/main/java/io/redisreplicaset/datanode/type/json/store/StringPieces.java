package io.redisreplicaset.datanode.type.json.store;

import java.util.Arrays;
import java.util.Iterator;
import java.util.NoSuchElementException;

/// Cuts a string into pieces that are each valid UTF-8.
final class StringPieces implements Iterator<byte[]> {
    private final TextReader text;
    private final byte[] buffer;
    private int length;

    /// @param maxBytes at least the length of one character
    StringPieces(TextReader text, int maxBytes) {
        this.text = text;
        this.buffer = new byte[maxBytes + 1]; // the byte after a piece shows whether it ends within a character
    }

    @Override
    public boolean hasNext() {
        return length > 0 || text.left() > 0;
    }

    @Override
    public byte[] next() {
        if (!hasNext()) {
            throw new NoSuchElementException();
        }
        int count = Math.min(text.left(), buffer.length - length);
        text.read(buffer, length, count);
        length += count;
        int cut = length;
        if (length == buffer.length) {
            do {
                cut--;
            } while ((buffer[cut] & 0xC0) == 0x80);
        }
        byte[] piece = Arrays.copyOf(buffer, cut);
        length -= cut;
        System.arraycopy(buffer, cut, buffer, 0, length);
        return piece;
    }
}
