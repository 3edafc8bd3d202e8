package io.redisreplicaset.datanode.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import io.redisreplicaset.datanode.text.Ascii;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Expiry, memory use and replication of `XADD … IDMP`, which the recorded transcripts do not cover.
final class IdempotentAddTest {
    private static final String ADD = "XADD s IDMP p a * f v";

    private final EngineUnderTest node = new EngineUnderTest();
    private final ClientUnderTest client = node.client();

    @Test
    void an_idempotency_id_expires_after_stream_idmp_duration() {
        client.send("CONFIG SET stream-idmp-duration 5 stream-idmp-maxsize 7");
        String id = client.send(ADD);
        node.advanceTime(4999);
        assertThat(client.send(ADD)).isEqualTo(id);
        node.advanceTime(1);

        assertThat(client.send("XINFO STREAM s")).contains("maxsize\", :7", "pids-tracked\", :0", "iids-tracked\", :0");
        assertThat(client.send(ADD)).isNotEqualTo(id).isEqualTo(client.send(ADD));
    }

    @Test
    void expired_xadd_idmp_producers_do_not_increase_the_memory_usage_of_a_stream() {
        client.send("XADD s MAXLEN 0 IDMP p10 a * f v");
        String bytes = client.send("MEMORY USAGE s");
        for (int i = 11; i < 50; i++) {
            node.advanceTime(100_000);
            client.send("XADD s MAXLEN 0 IDMP p" + i + " a * f v");
        }

        assertThat(client.send("MEMORY USAGE s")).startsWith(":").isEqualTo(bytes);
    }

    @Test
    void a_replica_uses_the_idempotency_limits_of_its_master() {
        client.sendPipeline("CONFIG SET stream-idmp-maxsize 2", ADD, "XCFGSET s IDMP-DURATION 9", ADD, ADD);
        client.sendPipeline("XADD s IDMPAUTO p MAXLEN 2 DELREF * f v", "XADD s KEEPREF IDMP p b MAXLEN ~ 1 * f v");

        assertThat(node.replica().client().send("XINFO STREAM s"))
                .contains("iids-tracked\", :2")
                .isEqualTo(client.send("XINFO STREAM s"));
    }

    @Test
    void a_replica_applies_xadd_from_its_master_without_deduplicating() {
        node.dependencies.isReplica = true;
        node.fromUpstream("XADD", "s", "IDMP", "p", "a", "9000000000000-0", "f", "v");
        node.fromUpstream("XADD", "s", "IDMP", "p", "a", "9000000000000-1", "f", "v");
        node.fromUpstream("XADD", "s", "IDMP", "p", "expired here", "*", "f", "v");

        assertThat(client.send("XINFO STREAM s")).contains("length\", :2", "iids-tracked\", :1", "duplicates\", :1");
    }

    /// The lengths reach each branch of the hash function. The IDs are from dumps of Redis 8.8.
    @ParameterizedTest
    @CsvSource({
        "0, 1a9f7ebbaea1d61d30b6b8daa3e38da7",
        "1, 3c810c1c8dfc2fc1b47136b78a40b7c1",
        "5, 2cbe3c46b3bf0f27739b39015dab6430",
        "6, e34e79263cf435ed2baf43cf1a1876c1",
        "40, 879e8e30c96b18a36a36c42e1ef86abd",
        "117, 480b925763f98534a0a7f8530f3c0b59",
        "118, 26365c9148ef4a982cfb346de02f0865",
        "181, cb7bf2961f316f825f2b838470fc74a5",
        "229, 3e0ec162970c9b7a97687da6be11003b",
        "230, 1ad4c72a002016df2a337ed31e24f533",
        "1013, 72d740779be3a62bb1b9cd6481589375",
        "3000, 5a70a8163c733daeefd00ae66f63bed6"
    })
    void idmpauto_derives_the_id_that_redis_derives(int length, String hex) {
        StringBuilder value = new StringBuilder();
        for (int i = 0; i < length; i++) {
            value.append((char) ('a' + i % 23));
        }
        client.send("XADD s 9000000000000 f v");
        client.send(
                Ascii.bytes("XIDMPRECORD"),
                Ascii.bytes("s"),
                Ascii.bytes("p"),
                HexFormat.of().parseHex(hex),
                Ascii.bytes("9000000000000"));

        assertThat(client.send("XADD", "s", "IDMPAUTO", "p", "*", "f".repeat(Math.min(length, 3)), value.toString()))
                .isEqualTo("\"9000000000000-0\"");
    }
}
