package io.redisreplicaset.operator.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.nio.file.Path;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LocalPortsTest {
    @Test
    void the_default_ports_are_valid() {
        assertThatCode(() -> ports(7000, 7001, 7010).check()).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0     | 7001  | 7010  | --port: expected 1 to 65535, got 0
            65536 | 7001  | 7010  | --port: expected 1 to 65535, got 65536
            7000  | -1    | 7010  | --replica-port: expected 1 to 65535, got -1
            7000  | 7001  | 65428 | --node-port: expected 1 to 65427, got 65428
            7000  | 7001  | 0     | --node-port: expected 1 to 65427, got 0
            7000  | 7000  | 7010  | --port and --replica-port are both 7000
            7000  | 7001  | 7001  | --node-port 7001: nodes use 7001 to 7009 and 7101 to 7109, which conflicts with port 7001
            7000  | 7001  | 6992  | --node-port 6992: nodes use 6992 to 7000 and 7092 to 7100, which conflicts with port 7000
            7036  | 7001  | 7010  | --node-port 7010: 7036 is a node's master port
            7061  | 7001  | 7010  | --node-port 7010: 7061 is a node's Sentinel port
            7115  | 7001  | 7010  | --node-port 7010: nodes use 7010 to 7018 and 7110 to 7118, which conflicts with port 7115
            """)
    void an_invalid_port_is_reported_with_its_option(int master, int replica, int node, String message) {
        assertThat(catchThrowableOfType(
                        LocalRunException.class,
                        () -> ports(master, replica, node).check()))
                .hasMessage(message);
    }

    @ParameterizedTest
    @CsvSource({"7002, 7000", "7000, 7200", "7001, 7200", "7035, 7200", "7118, 7200"})
    void all_ports_move_up_if_one_that_the_set_needs_is_in_use(int used, int master) throws LocalRunException {
        LocalOptions found = ports(7000, 7001, 7010).firstFree(port -> port == used);

        assertThat(found.masterPort()).isEqualTo(master);
        assertThat(found.replicaPort()).isEqualTo(master + 1);
        assertThat(found.firstNodePort()).isEqualTo(master + 10);
    }

    @Test
    void the_search_for_free_ports_ends_at_the_last_port() {
        assertThatCode(() -> ports(7000, 7001, 7010).firstFree(port -> port <= 65_535))
                .hasMessageContaining("no range from 7000 up is free");
    }

    private static LocalPorts ports(int master, int replica, int node) {
        return new LocalPorts(new LocalOptions(
                Path.of("f"), Path.of("d"), master, replica, node, OptionalInt.empty(), Path.of("rrs-node")));
    }
}
