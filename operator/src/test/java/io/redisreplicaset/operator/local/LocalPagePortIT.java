package io.redisreplicaset.operator.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.operator.FreePorts;
import io.redisreplicaset.operator.page.PageServer;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

final class LocalPagePortIT {
    private final int port = FreePorts.findConsecutive(3);

    private PageServer open(int firstNode, OptionalInt page) throws LocalRunException {
        LocalOptions options =
                new LocalOptions(Path.of("f"), Path.of("d"), port, port + 1, firstNode, page, Path.of("rrs-node"));
        return LocalPage.open(options, InstantSource.system());
    }

    @Test
    void the_page_port_defaults_to_the_master_port_plus_two_or_a_free_port_if_that_is_in_use()
            throws LocalRunException {
        try (PageServer first = open(port + 10, OptionalInt.empty());
                PageServer second = open(port + 10, OptionalInt.empty())) {
            assertThat(first.address()).isEqualTo("http://127.0.0.1:" + (port + 2) + "/");
            assertThat(second.address()).isNotEqualTo(first.address());
        }
    }

    @Test
    void the_default_port_avoids_the_ports_of_data_nodes() throws LocalRunException {
        try (PageServer page = open(port + 2, OptionalInt.empty())) {
            assertThat(page.address()).doesNotContain(":" + (port + 2) + "/");
        }
    }

    @Test
    void an_explicit_port_that_is_in_use_is_an_error() throws LocalRunException {
        try (PageServer _ = open(port + 10, OptionalInt.of(port + 2))) {
            assertThatThrownBy(() -> open(port + 10, OptionalInt.of(port + 2)))
                    .hasMessageStartingWith("port " + (port + 2) + " cannot be used")
                    .hasMessageEndingWith("--page-port");
        }
    }
}
