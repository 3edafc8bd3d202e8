package io.redisreplicaset.datanode.command.family.keys;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.text.QuotedWords;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests DUMP and RESTORE on one node. The recorded transcripts cover compatibility with redis-server.
final class DumpCommandsTest {
    private final EngineUnderTest node = new EngineUnderTest("enable-debug-command yes");
    private final ClientUnderTest client = node.client();

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    private byte[] dump(String key) {
        byte[] quoted = ascii(client.send("DUMP " + key));
        return QuotedWords.split(quoted, 0, quoted.length).getFirst();
    }

    private String restore(String key, byte[] payload) {
        return client.send(ascii("RESTORE"), ascii(key), ascii("0"), payload);
    }

    private static String many(int count) {
        return IntStream.range(0, count).mapToObj(i -> i + " e" + i).collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SET k v",
                "SET k 12345678901",
                "RPUSH k a 1 a",
                "SADD k 1 2 3",
                "SADD k a b",
                "HSET k a 1 b 2",
                "ZADD k 1.5 a -inf b",
                "XADD k 18-1 field value"
            })
    void dump_and_restore_preserve_value_and_encoding(String command) {
        client.send(command);

        assertThat(restore("copy", dump("k"))).isEqualTo("+OK");

        assertThat(client.send("DEBUG DIGEST-VALUE copy")).isEqualTo(client.send("DEBUG DIGEST-VALUE k"));
        assertThat(client.send("OBJECT ENCODING copy")).isEqualTo(client.send("OBJECT ENCODING k"));
    }

    /// A full data node must be able to load its own snapshot. Ascending inserts build the most compact tree.
    @ParameterizedTest
    @ValueSource(strings = {"ZADD k # m#", "HSETEX k EX # FIELDS 1 f# v"})
    void a_restored_value_uses_at_most_two_percent_more_memory_than_the_original(String command) {
        Memory memory = node.core.dataset().keyspace().memory();
        long empty = memory.usedBytes();
        for (int i = 10_000; i < 15_000; i++) {
            client.send(command.replace("#", Integer.toString(i)));
        }
        long built = memory.usedBytes() - empty;

        assertThat(restore("copy", dump("k"))).isEqualTo("+OK");

        assertThat(memory.usedBytes() - empty - built).isLessThan(built * 102 / 100);
    }

    /// A large value is written and read in chunks.
    @ParameterizedTest
    @ValueSource(strings = {"RPUSH k ", "SADD k ", "HSET k ", "ZADD k "})
    void restores_large_collections(String command) {
        client.send(command + many(20_000));

        assertThat(restore("copy", dump("k"))).isEqualTo("+OK");

        assertThat(client.send("DEBUG DIGEST-VALUE copy")).isEqualTo(client.send("DEBUG DIGEST-VALUE k"));
    }

    /// RDB type 18 is a quicklist, and type 1 a plain list.
    @ParameterizedTest
    @CsvSource({"0, 18", "60000, 18", "70000, 1"})
    void a_large_list_is_dumped_as_listpacks_unless_an_element_is_huge(int elementBytes, byte type) {
        client.send("LPUSH k " + many(20_000));
        assertThat(client.send("LSET", "k", "777", "x".repeat(elementBytes))).isEqualTo("+OK");

        byte[] payload = dump("k");

        assertThat(payload[0]).isEqualTo(type);
        assertThat(restore("copy", payload)).isEqualTo("+OK");
        assertThat(client.send("DEBUG DIGEST-VALUE copy")).isEqualTo(client.send("DEBUG DIGEST-VALUE k"));
    }

    @Test
    void restores_a_long_string() {
        client.send("SET", "k", many(60_000).replace(' ', '.'));

        assertThat(restore("copy", dump("k"))).isEqualTo("+OK");

        assertThat(client.send("DEBUG DIGEST-VALUE copy")).isEqualTo(client.send("DEBUG DIGEST-VALUE k"));
    }

    /// The payloads have a duplicate member, no elements, a member without a score, truncated data, or an unknown type.
    @ParameterizedTest
    @ValueSource(strings = {"020201610161", "0200", "0400", "050101", "0301016100", "0c00", "6300", "00c3"})
    void restore_of_an_invalid_payload_keeps_the_old_value_and_leaks_no_memory(String valueInHex) {
        client.send("SET k old");
        long before = node.core.dataset().keyspace().memory().usedBytes();
        byte[] payload = PayloadFooter.appendTo(HexFormat.of().parseHex(valueInHex));

        assertThat(restore("new", payload)).isEqualTo("-ERR Bad data format");
        assertThat(client.send(ascii("RESTORE"), ascii("k"), ascii("0"), payload, ascii("REPLACE")))
                .isEqualTo("-ERR Bad data format");

        assertThat(client.send("GET k")).isEqualTo("\"old\"");
        assertThat(node.core.dataset().keyspace().memory().usedBytes()).isEqualTo(before);
    }

    /// RESTORE is propagated with an absolute expiry time, as in redis-server 7.0.15.
    @Test
    void restore_with_a_ttl_is_propagated_with_absttl() {
        client.send("SET k v");
        byte[] payload = dump("k");
        String shown = new String(payload, StandardCharsets.ISO_8859_1);
        long end = node.clock.unixMillis() + 1000;
        node.takePropagated();

        client.send(ascii("RESTORE"), ascii("a"), ascii("1000"), payload, ascii("IDLETIME"), ascii("5"));
        client.send(ascii("RESTORE"), ascii("b"), ascii("" + end), payload, ascii("ABSTTL"));
        client.send(ascii("RESTORE"), ascii("b"), ascii("1"), payload, ascii("ABSTTL"), ascii("REPLACE"));
        client.send(ascii("RESTORE"), ascii("b"), ascii("1"), payload, ascii("ABSTTL"));

        assertThat(node.takePropagated())
                .containsExactly(
                        "RESTORE a " + end + " " + shown + " IDLETIME 5 ABSTTL",
                        "RESTORE b " + end + " " + shown + " ABSTTL",
                        "DEL b");
    }

    @Test
    void restore_rejects_an_element_that_decompresses_beyond_proto_max_bulk_len() {
        // A list with one LZF-compressed element: an x, then 8,000 back-references of 264 bytes each.
        String lengths = "80%08x80%08x".formatted(2 + 3 * 8000, 1 + 264 * 8000);
        String list = "0101c3" + lengths + "0078" + "e0ff00".repeat(8000);
        byte[] payload = PayloadFooter.appendTo(HexFormat.of().parseHex(list));
        assertThat(restore("k", payload)).isEqualTo("+OK");
        client.send("CONFIG SET proto-max-bulk-len 1mb");

        assertThat(restore("copy", payload)).isEqualTo("-ERR Bad data format");

        assertThat(payload).hasSizeLessThan(100_000);
        assertThat(client.send("EXISTS copy")).isEqualTo(":0");
    }
}
