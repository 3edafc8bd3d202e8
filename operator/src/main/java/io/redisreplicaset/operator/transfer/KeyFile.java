package io.redisreplicaset.operator.transfer;

import io.redisreplicaset.operator.text.Pasted;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/// Reads key files as editors and shells write them. No error message contains a file's text.
final class KeyFile {
    /// The size limit of a Kubernetes Secret.
    private static final int MAX_FILE_BYTES = 1024 * 1024;

    private KeyFile() {}

    /// Reads a key file in UTF-8 or UTF-16. The result has LF line ends, and no byte order mark or white space around
    /// it. Quotes remain, because a password may have them; [Pasted#value] removes them.
    static String read(Path file) throws IOException {
        byte[] content;
        try (var in = Files.newInputStream(file)) {
            content = in.readNBytes(MAX_FILE_BYTES + 1);
        }
        if (content.length > MAX_FILE_BYTES) {
            throw new IOException(file.getFileName() + ": expected a key file of at most 1 MiB, got a larger one");
        }
        try {
            String text = charset(content)
                    .newDecoder()
                    .decode(ByteBuffer.wrap(content))
                    .toString();
            return Pasted.strip(text.replace("\r\n", "\n").replace('\r', '\n'));
        } catch (CharacterCodingException binary) {
            throw new IOException(
                    file.getFileName() + ": expected text in UTF-8 or UTF-16, got other bytes. Was it decoded from"
                            + " base64 once too often?",
                    binary);
        }
    }

    /// Keys are mostly ASCII, whose zero bytes show UTF-16 and its byte order, with or without a mark.
    private static Charset charset(byte[] content) {
        int[] zeros = new int[2];
        for (int i = 0; i < content.length; i++) {
            zeros[i % 2] += content[i] == 0 ? 1 : 0;
        }
        if (zeros[0] + zeros[1] == 0) {
            return StandardCharsets.UTF_8;
        }
        return zeros[0] > zeros[1] ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_16LE;
    }
}
