package io.redisreplicaset.datanode.text;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;

/// Converts between bytes and strings without loss, for settings that are usually text but may be any bytes.
///
/// Valid UTF-8 decodes as usual. Any other byte `0xNN` becomes the unpaired surrogate `U+DCNN`, which valid UTF-8 never
/// yields, and encodes back to that byte. Python calls this scheme `surrogateescape`.
public final class LosslessUtf8 {
    private static final int RAW_BYTE_BASE = 0xDC00;

    private LosslessUtf8() {}

    public static String decode(byte[] bytes) {
        return decode(bytes, 0, bytes.length);
    }

    public static String decode(byte[] bytes, int offset, int length) {
        CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
        ByteBuffer in = ByteBuffer.wrap(bytes, offset, length);
        CharBuffer out = CharBuffer.allocate(length);
        while (decoder.decode(in, out, true).isError()) {
            out.put((char) (RAW_BYTE_BASE + Byte.toUnsignedInt(in.get())));
        }
        return out.flip().toString();
    }

    public static byte[] encode(String text) {
        if (!hasRawBytes(text)) {
            return text.getBytes(StandardCharsets.UTF_8);
        }
        ByteArrayOutputStream out = new ByteArrayOutputStream(text.length());
        int from = 0;
        for (int i = 0; i < text.length(); i++) {
            if (isRawByte(text, i)) {
                out.writeBytes(text.substring(from, i).getBytes(StandardCharsets.UTF_8));
                out.write(text.charAt(i) - RAW_BYTE_BASE);
                from = i + 1;
            }
        }
        out.writeBytes(text.substring(from).getBytes(StandardCharsets.UTF_8));
        return out.toByteArray();
    }

    /// Whether the text was decoded from bytes that are not valid UTF-8.
    public static boolean hasRawBytes(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (isRawByte(text, i)) {
                return true;
            }
        }
        return false;
    }

    /// Whether the character at this index stands for an undecodable byte, which is then its low eight bits.
    public static boolean isRawByte(String text, int index) {
        int value = text.charAt(index) - RAW_BYTE_BASE;
        return value >= 0x80 && value <= 0xFF && (index == 0 || !Character.isHighSurrogate(text.charAt(index - 1)));
    }
}
