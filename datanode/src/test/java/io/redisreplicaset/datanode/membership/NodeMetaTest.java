package io.redisreplicaset.datanode.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.datanode.replication.ReplicationId;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class NodeMetaTest {
    private static final NodeMeta FULL = new NodeMeta(
            "set-1",
            "a".repeat(40),
            7,
            "operator/1",
            Optional.of(new CleanShutdown(7, new ReplicationId("d".repeat(40)), 120_334)),
            Optional.of(new Upstream(7, "10.0.0.3", 6379)));
    private static final NodeMeta NEW = NodeMeta.ofNewDisk("set-1", "a".repeat(40));

    @Test
    void render_and_parse_round_trip() {
        assertThat(NodeMetaText.parse(NodeMetaText.render(9, FULL))).isEqualTo(FULL);
        assertThat(NodeMetaText.parse(NodeMetaText.render(1, NEW))).isEqualTo(NEW);
    }

    @Test
    void renders_as_readable_key_value_lines() {
        assertThat(NodeMetaText.render(9, FULL)).isEqualTo("""
                        format=2
                        write=9
                        set-id=set-1
                        node-id=aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
                        promised-epoch=7
                        promised-to=operator/1
                        upstream=7 10.0.0.3 6379
                        clean-shutdown=7 dddddddddddddddddddddddddddddddddddddddd 120334
                        checksum=%s
                        """.formatted(checksumOf(FULL)));
    }

    @Test
    void rejects_a_file_truncated_at_any_byte() {
        String whole = NodeMetaText.render(9, FULL);
        for (int length = 0; length < whole.length(); length++) {
            String cut = whole.substring(0, length);
            assertThatThrownBy(() -> NodeMetaText.parse(cut))
                    .as("cut at byte %d", length)
                    .isInstanceOf(MalformedNodeMetaException.class);
        }
    }

    @Test
    void refuses_a_file_with_any_bit_flipped() {
        String whole = NodeMetaText.render(9, FULL);
        for (int i = 0; i < whole.length(); i++) {
            for (int bit = 0; bit < 7; bit++) {
                char[] damaged = whole.toCharArray();
                damaged[i] ^= (char) (1 << bit);
                String text = new String(damaged);
                assertThatThrownBy(() -> NodeMetaText.parse(text))
                        .as("bit %d of byte %d", bit, i)
                        .isInstanceOf(MalformedNodeMetaException.class);
            }
        }
    }

    @Test
    void parse_errors_include_the_line_and_the_expected_and_actual_value() {
        assertThatThrownBy(() -> NodeMetaText.parse(withLine("promised-epoch=7", "promised-epoch=-1")))
                .hasMessage("node.meta line 5: expected promised-epoch = an integer from 0 up, got '-1'");
        assertThatThrownBy(() -> NodeMetaText.parse(withLine("format=2", "format=1")))
                .hasMessage("node.meta line 1: expected format = 2, got '1'");
        assertThatThrownBy(() -> NodeMetaText.parse(withLine("upstream=7 10.0.0.3 6379", "upstream=7 10.0.0.3")))
                .hasMessage("node.meta line 7: expected upstream = 'epoch host port', got '7 10.0.0.3'");
        assertThatThrownBy(() -> NodeMetaText.parse(withLine("upstream=7 10.0.0.3 6379", "upstream=7 10.0.0.3 99999")))
                .hasMessage("node.meta line 7: expected upstream = 'epoch host port', got '7 10.0.0.3 99999'");
    }

    @Test
    void rejects_an_unknown_key() {
        assertThatThrownBy(() -> NodeMetaText.parse(withLine("format=2", "format=2\nlease=9")))
                .hasMessage("node.meta line 2: expected a known key, '=' and a value, got 'lease=9'");
    }

    @Test
    void rejects_duplicate_and_missing_keys() {
        assertThatThrownBy(() -> NodeMetaText.parse(withLine("format=2", "format=2\nformat=2")))
                .hasMessage("node.meta line 2: expected 'format' once, got 'format=2'");
        assertThatThrownBy(() -> NodeMetaText.parse(withLine("promised-to=operator/1\n", "")))
                .hasMessageContaining("expected a line 'promised-to=…' above the checksum, got 'none'");
    }

    @Test
    void rejects_an_invalid_set_id_or_node_id() {
        assertThatThrownBy(() -> NodeMetaText.parse(withLine("set-id=set-1", "set-id=a b")))
                .hasMessageContaining("setId: expected 1 to 64 characters of A-Z a-z 0-9 -, got 'a b'");
        assertThatThrownBy(() -> NodeMeta.ofNewDisk("set-1", "short"))
                .hasMessage("nodeId: expected 40 lower-case hex digits, got 'short'");
    }

    /// Renders `FULL` with one line replaced and the checksum recomputed.
    private static String withLine(String line, String replacement) {
        String changed = NodeMetaText.render(9, FULL).replace(line, replacement);
        String body = changed.substring(0, changed.lastIndexOf("checksum="));
        java.util.zip.CRC32C crc = new java.util.zip.CRC32C();
        crc.update(body.getBytes(java.nio.charset.StandardCharsets.UTF_8));
        return body + "checksum=" + String.format("%08x", crc.getValue()) + "\n";
    }

    private static String checksumOf(NodeMeta meta) {
        String text = NodeMetaText.render(9, meta);
        return text.substring(text.lastIndexOf('=') + 1).strip();
    }
}
