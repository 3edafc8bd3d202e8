package io.redisreplicaset.datanode.engine.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.port.InfoLines;
import io.redisreplicaset.datanode.membership.SourceStage;
import io.redisreplicaset.datanode.replication.ReplicationId;
import io.redisreplicaset.datanode.source.SourceChain;
import io.redisreplicaset.datanode.source.SourceInfo;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class SourceReportTest {
    private static final ReplicationId EAST = new ReplicationId("e".repeat(40));
    private static final ReplicationId WEST = new ReplicationId("f".repeat(40));

    /// What a standby of `master` reads in its INFO, if `master` itself has that chain.
    private static SourceChain chainBehind(ReplicationId master, SourceChain chain) {
        var seen = new SourceReport.Seen("", "", Optional.empty(), Optional.empty(), chain, "");
        var done = new SourceReport.Done("", "", Optional.empty(), Optional.empty());
        var report = new SourceReport(
                SourceStage.FOLLOWING,
                true,
                "",
                SourceReport.Link.NONE,
                "none",
                "",
                "",
                false,
                seen,
                done,
                0,
                Optional.empty());
        StringBuilder text = new StringBuilder("master_replid:" + master.hex() + "\r\nmaster_repl_offset:1\r\n");
        report.describe(new InfoLines(text));
        return SourceInfo.parse(text.toString()).chain();
    }

    @Test
    void the_chain_of_sets_in_a_circle_reaches_each_of_them_and_stops_growing() {
        SourceChain ofWest = chainBehind(EAST, SourceChain.EMPTY);
        assertThat(ofWest.includes(WEST)).isFalse();

        for (int round = 0; round < 20; round++) {
            ofWest = chainBehind(EAST, chainBehind(WEST, ofWest));
            assertThat(ofWest.includes(WEST)).isTrue();
        }

        assertThat(ofWest.ids()).hasSize(16);
    }
}
