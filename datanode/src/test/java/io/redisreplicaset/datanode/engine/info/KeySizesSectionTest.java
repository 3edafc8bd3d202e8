package io.redisreplicaset.datanode.engine.info;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import java.util.List;
import org.junit.jupiter.api.Test;

final class KeySizesSectionTest {
    private final EngineUnderTest node = new EngineUnderTest("enable-debug-command yes");
    private final ClientUnderTest client = node.client();

    private List<String> section() {
        return node.control.info(List.of("keysizes")).lines().toList();
    }

    private void finishScan() {
        for (int i = 0; i < 200; i++) {
            node.advanceTime(1);
        }
    }

    /// Redis 8.8 reports the same `db` lines for these keys.
    @Test
    void a_small_data_set_is_counted_at_once() {
        client.sendPipeline("SET a 12345", "SET b x", "SETRANGE big 3000000 x", "RPUSH l a b c", "SADD s 1");
        client.sendPipeline("HSET h a b", "ZADD z 1 a", "XADD st * a b");
        client.send("SET", "e", "");

        assertThat(section())
                .containsExactly(
                        "# Keysizes",
                        "db0_distrib_strings_sizes:0=1,1=1,4=1,2M=1",
                        "db0_distrib_lists_items:2=1",
                        "db0_distrib_sets_items:1=1",
                        "db0_distrib_zsets_items:1=1",
                        "db0_distrib_hashes_items:1=1",
                        "keysizes_scan_in_progress:0",
                        "keysizes_age_ms:0");

        client.sendPipeline("FLUSHALL", "SELECT 15", "SETRANGE k 1023 x");
        assertThat(section())
                .filteredOn(line -> line.startsWith("db"))
                .containsExactly("db15_distrib_strings_sizes:1K=1");
    }

    @Test
    void a_large_data_set_is_scanned_between_requests_and_only_on_demand() {
        client.send("DEBUG POPULATE 20000 key 8");
        node.control.info(List.of("default", "everything"));
        finishScan();
        assertThat(section()).containsExactly("# Keysizes", "keysizes_scan_in_progress:1", "keysizes_age_ms:-1");
        assertThat(node.scheduler.maySleepNanos()).isLessThanOrEqualTo(1_000_000);

        finishScan();
        assertThat(section()).contains("db0_distrib_strings_sizes:8=20000", "keysizes_age_ms:200");
    }

    @Test
    void a_scan_survives_a_flush() {
        client.send("DEBUG POPULATE 20000");
        section();
        client.sendPipeline("FLUSHALL", "SET a 1");
        finishScan();

        assertThat(section()).contains("db0_distrib_strings_sizes:1=1", "keysizes_scan_in_progress:0");
    }
}
