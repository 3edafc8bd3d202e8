package io.redisreplicaset.operator.topology.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.topology.SetFixture;
import io.redisreplicaset.operator.topology.model.MasterRecord;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class MismatchedScaleDownTest {
    private final SetFixture set = SetFixture.running(3);

    @ParameterizedTest(name = "master {0}")
    @ValueSource(ints = {0, 2})
    void a_scale_down_halts_if_only_mismatched_members_would_remain(int master) {
        set.record(record -> record.withMaster(new MasterRecord(set.voter(master), 1), 1));
        set.mismatched = Set.of("cache-0");
        set.replicas = 1;

        StopCheck.Objection objection = new StopCheck(set.view()).ofSurplus().orElseThrow();

        assertThat(objection.needsUser()).isTrue();
        assertThat(objection.why()).contains("only mismatched data nodes would remain");
        assertThat(VoterPlan.nextChange(set.view()))
                .as("the others stay voters, and so ready")
                .isEmpty();
    }

    @Test
    void a_scale_down_goes_on_if_a_member_with_the_right_data_remains() {
        set.mismatched = Set.of("cache-0");
        set.replicas = 2;

        assertThat(new StopCheck(set.view()).ofSurplus()).isEmpty();
    }
}
