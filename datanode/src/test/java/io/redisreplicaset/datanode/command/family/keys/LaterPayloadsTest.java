package io.redisreplicaset.datanode.command.family.keys;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import io.redisreplicaset.datanode.engine.FakeConnection;
import io.redisreplicaset.datanode.engine.port.UnappliedCommand;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.text.Ascii;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests DUMP payloads of servers newer than Redis 7.0, as found in their replication streams and AOFs.
final class LaterPayloadsTest {
    private static final int VALKEY_9 = 80;
    private static final String SET_IN_A_LISTPACK = "140d0d0000000200816102816202ff";
    private static final String HASH_OF_VALKEY = "16020161013100d8c32cbb03000001620132ffffffffffffffff";
    private static final String REFUSAL = "DUMP payload version or checksum are wrong";

    private final EngineUnderTest node = new EngineUnderTest();
    private final ClientUnderTest client = node.client();

    private static byte[] payload(String hex, int version) {
        return PayloadFooter.appendTo(HexFormat.of().parseHex(hex), version);
    }

    private static byte[][] restore(byte[] payload) {
        return new byte[][] {Ascii.bytes("RESTORE"), Ascii.bytes("k"), Ascii.bytes("0"), payload};
    }

    private @Nullable UnappliedCommand fromUpstream(byte[]... words) {
        Client upstream = new Client(99, new FakeConnection("10.9.9.9:6379"), node.clock.unixMillis());
        upstream.kind(Client.Kind.UPSTREAM);
        node.engine.beginUpstreamBurst();
        return node.engine.runFromUpstream(upstream, Request.of(words), new RespWriter());
    }

    @ParameterizedTest
    @ValueSource(ints = {11, 12, 13, 14, VALKEY_9})
    void an_upstream_restores_a_value_of_any_version_that_a_snapshot_may_have(int version) {
        assertThat(fromUpstream(restore(payload(SET_IN_A_LISTPACK, version)))).isNull();

        assertThat(client.send("SCARD k")).isEqualTo(":2");
    }

    @Test
    void a_valkey_hash_keeps_its_field_ttls() {
        assertThat(fromUpstream(restore(payload(HASH_OF_VALKEY, VALKEY_9)))).isNull();

        assertThat(client.send("HPEXPIRETIME k FIELDS 2 a b")).contains("4102444800000", "-1");
    }

    @Test
    void an_upstream_restores_functions_of_a_later_version() {
        byte[] source = Ascii.bytes("#!lua name=a\nredis.register_function('f',function() end)");
        String library = "f5" + HexFormat.of().toHexDigits((byte) source.length)
                + HexFormat.of().formatHex(source);

        assertThat(fromUpstream(Ascii.bytes("FUNCTION"), Ascii.bytes("RESTORE"), payload(library, VALKEY_9)))
                .isNull();

        assertThat(client.send("FUNCTION DELETE a")).isEqualTo("+OK");
    }

    @Test
    void an_unknown_version_and_a_wrong_checksum_are_refused_to_an_upstream_too() {
        byte[] damaged = payload(SET_IN_A_LISTPACK, 11);
        damaged[damaged.length - 1] ^= 1;

        assertThat(fromUpstream(restore(payload(SET_IN_A_LISTPACK, 15)))).isNotNull();
        assertThat(fromUpstream(restore(damaged))).isNotNull();
    }

    @Test
    void a_client_is_refused_what_a_replica_of_redis_7_could_not_repeat() {
        assertThat(client.send(restore(payload(SET_IN_A_LISTPACK, 11)))).contains(REFUSAL);
        assertThat(client.send(restore(payload(SET_IN_A_LISTPACK, 10)))).contains("Bad data format");
    }
}
