package io.redisreplicaset.datanode.replication.master;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FlowControlTest {
    private static final long MIB = 1 << 20;
    private static final long COMMIT_OFFSET = 100 * MIB;

    @ParameterizedTest
    @CsvSource({"0, 100, 16", "2, 3, 5", "8, -2, 6", "0, -20, 1"})
    void the_commit_window_shrinks_to_the_spare_memory(long uncommittedMib, long spareMib, long windowMib) {
        FlowControl.Upstream upstream = new FlowControl.Upstream(
                COMMIT_OFFSET + uncommittedMib * MIB,
                0,
                new OutputLimitWatch.Limits(256 * MIB, 64 * MIB, 0, MIB),
                64 * MIB,
                ThrottleScope.AUTO,
                Long.MAX_VALUE,
                false,
                false);
        FlowControl.Quorum quorum = new FlowControl.Quorum(COMMIT_OFFSET, 0, Long.MAX_VALUE, false, spareMib * MIB);

        long limit = new FlowControl().update(upstream, List.of(), quorum, 0).limitOffset();

        assertThat(limit - COMMIT_OFFSET).isEqualTo(windowMib * MIB);
    }
}
