package io.redisreplicaset.operator.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.FailoverKind;
import io.redisreplicaset.operator.api.FailoverStage;
import io.redisreplicaset.operator.topology.SetFixture;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.SourceRecord;
import io.redisreplicaset.operator.topology.model.SourceReport;
import io.redisreplicaset.operator.topology.model.WriteFence;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests when a new master is told to begin read-only.
final class ClosedPromotionTest {
    private static final long EPOCH = 3;

    @ParameterizedTest
    @CsvSource({"ALWAYS, true, true", "ALWAYS, false, false", "AFTER_DATA_LOSS, true, false", "NONE, true, false"})
    void a_winner_with_data_is_closed_only_if_no_cutover_can_explain_it_and_its_release_allows(
            WriteFence fence, boolean isSupported, boolean isClosed) {
        SetFixture set = SetFixture.running(3);
        set.writeFence = fence;
        for (int i = 0; i < 3; i++) {
            set.node(i).promised(EPOCH).source =
                    SourceReport.withoutStage(new SourceRecord(isSupported, "", "", "", "", ""));
        }
        set.record =
                set.record.withAttempt(Optional.of(set.attempt(EPOCH, FailoverKind.FAILOVER, FailoverStage.FENCING)));
        set.record = StepUnderTest.of(set).requireSaved();

        assertThat(StepUnderTest.of(set).all(Action.Promote.class))
                .extracting(Action.Promote::isClosed)
                .containsExactly(isClosed);
    }
}
