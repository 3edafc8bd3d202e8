package io.redisreplicaset.datanode.persistence.rdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.command.family.keys.PayloadFooter;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import io.redisreplicaset.datanode.text.Ascii;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ExtendedDecoderTest {
    private static final ModuleId JSON = new ModuleId("ReJSON-RL", 3);

    private final RdbOutput out = new RdbOutput(true);

    /// The id is from a snapshot of Redis 8.8.
    @Test
    void a_module_id_holds_a_name_and_a_version() {
        assertThat(ModuleId.of(0xBDE72DA2BB1EB400L)).isEqualTo(new ModuleId("vectorset", 0));
        assertThat(ModuleId.of(JSON.number())).isEqualTo(JSON);
    }

    @Test
    void each_unusable_value_is_reported_by_its_key_and_the_following_keys_are_read() throws RdbFormatException {
        out.raw(Ascii.bytes("REDIS0004"), 0, 9);
        value("valkey", new ModuleId("bloomfltr", 1), "x".repeat(100_000));
        value("old", new ModuleId("ReJSON-RL", 2), "1");
        value("damaged", JSON, "[}" + " ".repeat(100_000));
        value("truncated", JSON, "[1,");
        value("long", JSON, "[" + "1,".repeat(50_000) + "1]");
        value("number", JSON, "12");
        out.oneByte(RdbOpcode.END);
        Check check = new Check();

        RdbReader.Progress progress = new RdbReader(check, true).readAll(out.buffer(), 0, out.size());

        assertThat(progress).isEqualTo(RdbReader.Progress.OVER);
        assertThat(check.keys).isEqualTo(2);
        assertThat(check.refusals)
                .satisfiesExactly(
                        refusal -> assertThat(refusal)
                                .startsWith("key 'valkey' of database 0")
                                .contains("'bloomfltr'"),
                        refusal -> assertThat(refusal).startsWith("key 'old' of database 0, a JSON value with "),
                        refusal -> assertThat(refusal).startsWith("key 'damaged' of database 0, a JSON value with "),
                        refusal -> assertThat(refusal).startsWith("key 'truncated' of database 0, a JSON value with "));
    }

    /// Replicas may run a RedisJSON that cannot read Redis 8.8's CBOR.
    @Test
    void restore_propagates_another_version_of_a_format_as_the_version_that_this_server_writes() {
        EngineUnderTest node = new EngineUnderTest();
        out.oneByte(RdbType.MODULE.number());
        fields(new ModuleId("ReJSON-RL", 4), HexFormat.of().parseHex("a1616101"));
        byte[] payload = PayloadFooter.appendTo(Arrays.copyOf(out.buffer(), out.size()));

        String reply = node.client().send(Ascii.bytes("RESTORE"), Ascii.bytes("k"), Ascii.bytes("0"), payload);

        assertThat(reply).isEqualTo("+OK");
        assertThat(node.takePropagated().getLast()).startsWith("RESTORE k 0 ").contains("{\"a\":1}");
    }

    private void value(String key, ModuleId id, String text) {
        out.oneByte(RdbType.MODULE.number());
        out.string(Ascii.bytes(key), 0, key.length());
        fields(id, Ascii.bytes(text));
    }

    private void fields(ModuleId id, byte[] string) {
        out.length(id.number());
        out.length(ModuleField.STRING.tag());
        out.string(string, 0, string.length);
        out.length(ModuleField.END.tag());
    }

    private static final class Check implements RdbVisitor.SkippingKeys {
        final List<String> refusals = new ArrayList<>();
        int keys;

        @Override
        public void unsupported(RdbFormatException refusal) {
            refusals.add(refusal.got());
        }

        @Override
        public void onKey() {
            keys++;
        }
    }
}
