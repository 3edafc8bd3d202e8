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
    void is_two_above_the_masters_and_any_free_one_where_that_is_taken() throws LocalRunException {
        try (PageServer first = open(port + 10, OptionalInt.empty());
                PageServer second = open(port + 10, OptionalInt.empty())) {
            assertThat(first.address()).isEqualTo("http://127.0.0.1:" + (port + 2) + "/");
            assertThat(second.address()).isNotEqualTo(first.address());
        }
    }

    @Test
    void leaves_a_node_its_port() throws LocalRunException {
        try (PageServer page = open(port + 2, OptionalInt.empty())) {
            assertThat(page.address()).doesNotContain(":" + (port + 2) + "/");
        }
    }

    @Test
    void one_that_the_user_names_is_taken_or_refused() throws LocalRunException {
        try (PageServer _ = open(port + 10, OptionalInt.of(port + 2))) {
            assertThatThrownBy(() -> open(port + 10, OptionalInt.of(port + 2)))
                    .hasMessageStartingWith("port " + (port + 2) + " cannot be used")
                    .hasMessageEndingWith("--page-port");
        }
    }
}
