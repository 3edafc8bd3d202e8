package io.redisreplicaset.datanode.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.source.SourceInfo.Scripts;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SourceInfoTest {
    private static SourceInfo infoWith(String... lines) {
        return SourceInfo.parse(
                String.join("\r\n", lines) + "\r\nmaster_replid:" + "a".repeat(40) + "\r\nmaster_repl_offset:1");
    }

    @ParameterizedTest
    @CsvSource({
        "6.2.6, 1, PASS_FENCE",
        "6.2.6, 0, WOULD_PASS_FENCE",
        "5.0.14, 3, PASS_FENCE",
        "7.0.0, 1, OBEY_FENCE",
        "10.0.0, 1, OBEY_FENCE"
    })
    void a_source_older_than_redis_7_is_detected_as_letting_scripts_bypass_the_write_block(
            String version, int cached, Scripts expected) {
        assertThat(infoWith("redis_version:" + version, "number_of_cached_scripts:" + cached)
                        .scripts())
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "min-replicas-to-write:1000000, true",
        "min-replicas-to-write:2001000000, true",
        "min-replicas-to-write:1, false",
        "source_stage:yielded, true",
        "source_stage:cut-over, false"
    })
    void a_source_counts_as_closed_to_writes_only_if_info_shows_the_write_block_set_by_a_cutover(
            String line, boolean isClosed) {
        assertThat(infoWith(line).closure().isClosed()).isEqualTo(isClosed);
    }

    @ParameterizedTest
    @CsvSource({"1, 1, false", "2, 1, true", "2, 2, false", "3, 2, true"})
    void a_set_of_an_older_release_is_judged_by_its_connected_replicas(int quorum, int replicas, boolean isObstructed) {
        SourceInfo info = infoWith("set_id:east", "write_quorum:" + quorum, "connected_slaves:" + replicas);

        assertThat(info.yieldObstacle().isPresent()).isEqualTo(isObstructed);
        assertThat(info.namesSuccessors()).isFalse();
    }
}
