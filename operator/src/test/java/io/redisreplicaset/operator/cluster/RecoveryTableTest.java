package io.redisreplicaset.operator.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.operator.cluster.RecoveryCell.Fault;
import io.redisreplicaset.operator.cluster.RecoveryCell.Setup;
import io.redisreplicaset.operator.cluster.RecoveryCell.Victims;
import io.redisreplicaset.operator.cluster.RecoveryOutcome.Loss;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RecoveryTableTest {
    @Test
    void the_documented_table_lists_every_failure_scenario_once() {
        List<String> possible = new ArrayList<>();
        for (Setup setup : Setup.values()) {
            for (Fault fault : Fault.values()) {
                for (Victims victims : Victims.values()) {
                    if (setup.hasVolumes() || fault != Fault.DELETE_POD_AND_PVC) {
                        possible.add(new RecoveryCell(setup, fault, victims, List.of()).name());
                    }
                }
            }
        }

        assertThat(RecoveryTable.select("*")).extracting(RecoveryCell::name).isEqualTo(possible);
    }

    @Test
    void a_filter_that_matches_no_scenario_is_rejected() {
        assertThatThrownBy(() -> RecoveryTable.select("async/*,async/kil/all"))
                .hasMessageStartingWith("'async/kil/all' matches none");
    }

    @Test
    void an_outcome_may_differ_from_the_documented_one_only_by_losing_less_data() {
        RecoveryOutcome documented = RecoveryTable.select("quorum-volumes/kill/all")
                .getFirst()
                .outcomes()
                .getFirst();

        assertThat(documented.allows(new RecoveryOutcome(true, Loss.UNSAVED, true)))
                .isTrue();
        assertThat(documented.allows(new RecoveryOutcome(true, Loss.NOTHING, true)))
                .isTrue();
        assertThat(documented.allows(new RecoveryOutcome(true, Loss.EVERYTHING, true)))
                .isFalse();
        assertThat(documented.allows(new RecoveryOutcome(true, Loss.UNSAVED, false)))
                .isFalse();
        assertThat(documented.allows(new RecoveryOutcome(false, Loss.UNSAVED, true)))
                .isFalse();
    }
}
