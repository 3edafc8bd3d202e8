package io.redisreplicaset.operator.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class NodeLogTest {
    @TempDir
    private Path directory = Path.of("");

    @Test
    void a_long_log_is_rotated_while_the_node_keeps_writing() throws IOException {
        Path file = directory.resolve("cache-0.log");
        NodeLog log = new NodeLog(file);
        try (OutputStream node = Files.newOutputStream(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            node.write("0123456789".getBytes(StandardCharsets.US_ASCII));
            log.rotateIfLarger(10);
            assertThat(file).hasContent("0123456789");
            node.write("x".getBytes(StandardCharsets.US_ASCII));

            log.rotateIfLarger(10);
            node.write("after".getBytes(StandardCharsets.US_ASCII));
        }

        assertThat(file).hasContent("after");
        assertThat(directory.resolve("cache-0.log.1")).hasContent("0123456789x");
    }

    @Test
    void only_one_rotated_log_is_kept() throws IOException {
        NodeLog log = new NodeLog(Files.writeString(directory.resolve("cache-0.log"), "the first"));
        log.rotateIfLarger(5);
        Files.writeString(log.path(), "the second");
        log.rotateIfLarger(5);

        assertThat(directory.resolve("cache-0.log.1")).hasContent("the second");
        assertThat(directory).isDirectoryContaining("glob:**.log").isDirectoryContaining("glob:**.log.1");
    }

    @Test
    void the_last_line_skips_blank_lines() throws IOException {
        NodeLog log = new NodeLog(
                Files.writeString(directory.resolve("cache-0.log"), "banner\nrrs-node: no such folder\n\n  \n"));

        assertThat(log.lastLine()).contains("rrs-node: no such folder");
    }

    @Test
    void a_missing_or_blank_log_has_no_last_line() throws IOException {
        assertThat(new NodeLog(directory.resolve("nothing.log")).lastLine()).isEmpty();
        assertThat(new NodeLog(Files.writeString(directory.resolve("empty.log"), "\n")).lastLine())
                .isEmpty();
    }

    @Test
    void a_log_with_binary_content_is_still_read() throws IOException {
        NodeLog log = new NodeLog(Files.write(
                directory.resolve("cache-0.log"), new byte[] {(byte) 0xff, '\n', 'e', 'n', 'd', (byte) 0xfe}));

        assertThat(log.lastLine()).hasValueSatisfying(line -> assertThat(line).startsWith("end"));
    }
}
