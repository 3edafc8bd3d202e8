package io.redisreplicaset.operator.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

final class StartupBannerTest {
    @Test
    void shows_the_ports_and_example_commands() {
        LocalOptions options = new LocalOptions(
                Path.of("cache.yaml"),
                Path.of("local-data"),
                7000,
                7001,
                7010,
                OptionalInt.empty(),
                Path.of("rrs-node"));

        assertThat(String.join(
                        "\n",
                        StartupBanner.lines(
                                options, "cache", Path.of("/home/me/local-data/cache"), "http://127.0.0.1:7002/")))
                .isEqualTo("""
                        Set cache: port 7000 leads to the master, 7001 to the replicas, nodes from 7010.
                        Each node also answers as a Sentinel, from port 7060.
                        Data and logs: /home/me/local-data/cache

                        Open http://127.0.0.1:7002/ to watch the set, and to kill, freeze or cut off a node.

                        Try, in another terminal:
                          redis-cli -p 7000 set greeting hello
                          redis-cli -p 7001 get greeting
                          redis-cli -p 7000 info replication
                          kill -9 $(redis-cli -p 7000 info server | awk -F: '/^process_id/ {print $2+0}')   # and write again
                          (a write in flight during the kill can fail with an unknown outcome)
                        Save cache.yaml while it runs to change the set: replicas, topology, config.
                        Ctrl-C stops the set and keeps its data.
                        """);
    }
}
