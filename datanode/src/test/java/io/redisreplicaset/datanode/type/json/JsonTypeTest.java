package io.redisreplicaset.datanode.type.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import io.redisreplicaset.datanode.memory.CheckedMemory;
import io.redisreplicaset.datanode.structure.KeyHash;
import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.datanode.type.RecordedSnapshots;
import io.redisreplicaset.datanode.type.json.store.JsonDocument;
import io.redisreplicaset.datanode.value.EncodingLimits;
import io.redisreplicaset.datanode.value.ValueBuilder;
import io.redisreplicaset.datanode.value.ValueParts;
import io.redisreplicaset.datanode.value.extended.InvalidValueException;
import io.redisreplicaset.testing.TestSeed;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Covers the RDB formats of other servers. `DataTypeContractTest` covers our own.
final class JsonTypeTest {
    private static final String DOC = """
            {"name":"café \\"x\\"\\n😀","n":-7,"f":2.5,"whole":3.0,"ok":true,"none":null,"tags":["a","b"],\
            "nested":{"empty":{},"list":[]}}""";
    private static final String NUMBERS = """
            {"i8":[1,-2],"u8":[200,1],"i16":[-300,1],"u16":[60000,1],"i32":[-70000,1],"u32":[4000000000,1],\
            "i64":[-9223372036854775808,1],"u64":[18446744073709551615,1],"halves":[0.5,1.5],"tenths":[0.1,0.2],\
            "digits":[0.1234567,0.7654321],"doubles":[0.123456789012345,1e300],"mixed":[1,2.5]}""";

    /// `{"é":[1,-500,1.5,"",null,int16[1,-2],uint8[],{}],"b":true}`
    private static final String CBOR = "a2" + "62c3a9" + "88013901f3f93e0060f6d84d440100feffd84040a0" + "6162f5";

    private final JsonType type = new JsonType();
    private final CheckedMemory memory = CheckedMemory.reserve();
    private final ValueParts parts = new ValueParts(memory, new KeyHash(1, 2), new EncodingLimits());

    @AfterEach
    void releaseMemory() {
        memory.close();
    }

    private ClientUnderTest load(String resource) throws IOException {
        EngineUnderTest node = EngineUnderTest.on(memory);
        RecordedSnapshots.load(node, resource);
        return node.client();
    }

    private static void assertDocument(ClientUnderTest client, String key, String text) {
        byte[] echoed = text.getBytes(StandardCharsets.UTF_8);
        assertThat(client.send("JSON.GET " + key)).isEqualTo(client.send(Ascii.bytes("ECHO"), echoed));
    }

    @ParameterizedTest
    @ValueSource(strings = {"/rdb/redis-8.8-json.rdb", "/rdb/valkey-9.1-json.rdb"})
    void the_snapshots_of_redis_and_valkey_load_with_their_values(String resource) throws IOException {
        ClientUnderTest client = load(resource);

        assertDocument(client, "doc", DOC);
        assertDocument(client, "numbers", NUMBERS);
        assertDocument(client, "scalar", "\"text\"");
        assertDocument(client, "expiring", "{\"a\":1}");
        assertThat(client.send("PEXPIRETIME expiring")).isEqualTo(":4102444800000");
    }

    @Test
    void fpha_arrays_load_with_their_exact_values() throws IOException {
        ClientUnderTest client = load("/rdb/redis-8.8-json.rdb");

        assertDocument(client, "fp16", "[0.0999755859375,1.5,3.140625]");
        assertDocument(client, "bf16", "[0.10009765625,1.5,3.140625]");
        assertDocument(client, "fp32", "[0.10000000149011612,1.5,3.141590118408203]");
        assertDocument(client, "fp64", "[0.1,1.5,3.14159]");
    }

    /// Passes the content to a builder byte by byte, and returns the document's text.
    private String decode(int version, byte[] content) {
        ValueBuilder builder = type.builder(parts, version);
        try {
            builder.beginString(content.length);
            for (int i = 0; i < content.length; i++) {
                builder.bytes(content, i, 1);
            }
            builder.end();
            return ((JsonDocument) builder.value()).node().toString();
        } finally {
            builder.discard();
            assertThat(memory.usedBytes()).isZero();
        }
    }

    @Test
    void both_formats_may_be_split_anywhere() {
        String escapes = "{\"😀\\u00e9\\ud83d\\ude00\":[-0,-1.5e-7,10,false]}";

        assertThat(decode(3, DOC.getBytes(StandardCharsets.UTF_8))).isEqualTo(DOC);
        assertThat(decode(3, NUMBERS.getBytes(StandardCharsets.UTF_8))).isEqualTo(NUMBERS);
        assertThat(decode(3, escapes.getBytes(StandardCharsets.UTF_8)))
                .isEqualTo("{\"😀é😀\":[-0.0,-1.5e-7,10,false]}");
        assertThat(decode(4, HexFormat.of().parseHex(CBOR)))
                .isEqualTo("{\"é\":[1,-500,1.5,\"\",null,[1,-2],[],{}],\"b\":true}");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "0101",
                "8201",
                "9fff",
                "a10101",
                "4100",
                "c001",
                "d84001",
                "d8454100",
                "61ff",
                "61c3",
                "f7",
                "1c",
                "3bffffffffffffffff",
                "9b7fffffffffffffff",
                "bb4000000000000000",
                "7b7fffffffffffffff"
            })
    void malformed_cbor_is_refused(String hex) {
        assertThatThrownBy(() -> decode(4, HexFormat.of().parseHex(hex))).isInstanceOf(InvalidValueException.class);
    }

    @Test
    void cbor_may_have_128_levels() {
        assertThat(decode(4, HexFormat.of().parseHex("81".repeat(127) + "80"))).hasSize(256);
        assertThatThrownBy(() -> decode(4, HexFormat.of().parseHex("81".repeat(128) + "80")))
                .hasMessageContaining("recursion limit");
    }

    @Test
    void damaged_content_is_refused_or_gives_a_document_that_can_be_saved_again() {
        Random random = new Random(TestSeed.next());
        for (int i = 0; i < 3000; i++) {
            int version = 3 + i % 2;
            byte[] content = version == 3
                    ? DOC.getBytes(StandardCharsets.UTF_8)
                    : HexFormat.of().parseHex(CBOR);
            content[random.nextInt(content.length)] = (byte) random.nextInt(256);
            String text;
            try {
                text = decode(version, content);
            } catch (InvalidValueException _) {
                continue;
            }
            assertThat(decode(3, text.getBytes(StandardCharsets.UTF_8))).isEqualTo(text);
        }
    }

    @Test
    void an_integer_that_only_valkey_can_hold_is_refused() {
        assertThatThrownBy(() -> decode(3, Ascii.bytes("[18446744073709551616]")))
                .hasMessageContaining("lose digits");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2, 5})
    void other_format_versions_are_refused(int version) {
        assertThatThrownBy(() -> type.validator(version)).hasMessageContaining("found format version " + version);
        assertThatThrownBy(() -> type.builder(parts, version)).isInstanceOf(InvalidValueException.class);
    }
}
