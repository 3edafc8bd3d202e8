package io.redisreplicaset.datanode.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.resp.Request;
import org.junit.jupiter.api.Test;

/// Tests options, ids and names crafted to consume CPU time or heap when they are decoded as text.
final class HostileArgumentsTest {
    private final EngineUnderTest node = new EngineUnderTest();
    private final ClientUnderTest client = node.client();

    /// Unicode case folding takes seconds for a few thousand sigmas. The test detects it with the Kelvin sign,
    /// which Unicode folds to `k`.
    @Test
    void case_insensitive_matching_applies_only_to_ascii_letters() {
        String kelvin = Character.toString(0x212A);

        assertThat(client.send("CLIENT " + kelvin + "ILL ID 99")).startsWith("-ERR unknown subcommand");
        assertThat(client.send("GEODIST places a b " + kelvin + "M")).startsWith("-ERR unsupported unit");
        assertThat(client.send("CONFIG SET tcp-" + kelvin + "eepalive 5")).startsWith("-ERR Unknown option");
    }

    @Test
    void options_are_limited_to_64kb_but_keys_and_values_are_not() {
        String huge = "x".repeat(100_000);

        assertThat(Request.of(huge).text(0).length()).isEqualTo(65_536);
        assertThat(client.send("CONFIG SET requirepass " + huge))
                .isEqualTo("-ERR an option, id or name may have at most 65536 bytes, got 100000");
        assertThat(client.send("SET " + huge + " " + huge)).isEqualTo("+OK");
    }

    @Test
    void client_names_and_library_info_are_limited_to_1024_bytes() {
        String longest = "x".repeat(1024);

        assertThat(client.send("CLIENT SETNAME " + longest)).isEqualTo("+OK");
        assertThat(client.send("CLIENT SETINFO lib-ver x" + longest)).startsWith("-ERR lib-ver cannot be longer");
        assertThat(client.send("HELLO 2 SETNAME x" + longest)).startsWith("-ERR Client names cannot be longer");
    }
}
