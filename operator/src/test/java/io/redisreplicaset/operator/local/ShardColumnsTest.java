package io.redisreplicaset.operator.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.redisreplicaset.operator.api.RedisShardedSet;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;

final class ShardColumnsTest {
    @Test
    void the_terminal_shows_the_set_its_shards_and_its_migrations() {
        RedisShardedSet set = new KubernetesSerialization().unmarshal("""
            metadata: {name: catalog}
            spec: {shards: 2}
            status:
              phase: Scaling
              phaseReason: 8192 slots left
              readyShards: 1
              shards:
                - {index: 0, name: catalog-s0, phase: Running, master: catalog-s0-1, slots: 0-16383, slotCount: 16384}
              migrations: [{source: 0, target: 1, slots: 8192-16383, stage: Copying, percent: 40}]
            """, RedisShardedSet.class);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Display display = new TerminalDisplay(
                new PrintStream(out, true, StandardCharsets.UTF_8),
                () -> Instant.EPOCH,
                ZoneOffset.UTC,
                () -> TerminalSize.Size.USUAL);

        display.show(set, ShardColumns.shards(set, _ -> 7200, _ -> 42));

        assertThat(out.toString(StandardCharsets.UTF_8).replaceAll(" +", " ").lines())
                .containsSubsequence(
                        "catalog 2 1 Scaling 8192 slots left",
                        "catalog-s0 Running 7200 catalog-s0-1 42 16384 0-16383",
                        "catalog-s0 catalog-s1 Copying 40% 8192-16383");
    }
}
