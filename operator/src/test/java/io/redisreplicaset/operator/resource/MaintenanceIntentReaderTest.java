package io.redisreplicaset.operator.resource;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.SpecYaml;
import io.redisreplicaset.operator.topology.model.MaintenanceIntent;
import io.redisreplicaset.operator.topology.model.RolloutGates;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class MaintenanceIntentReaderTest {
    @Test
    void an_empty_spec_gives_the_default_maintenance_settings() {
        assertThat(MaintenanceIntentReader.read(SpecYaml.set("cache", "{}"), "r1"))
                .isEqualTo(MaintenanceIntent.DEFAULT);
    }

    @Test
    void a_master_update_approval_applies_to_one_revision() {
        RedisReplicaSet set =
                SpecYaml.set("cache", "update: {master: Supervised, stabilizationSeconds: 9, maxLagBytes: 5}");
        set.getMetadata().setAnnotations(Map.of("redisreplicaset.io/approve-master-update", "r1"));

        assertThat(MaintenanceIntentReader.read(set, "r1").rolloutGates())
                .isEqualTo(new RolloutGates(true, Duration.ofSeconds(9), 5, Optional.empty()));
        assertThat(MaintenanceIntentReader.read(set, "r2").rolloutGates().masterIsApproved())
                .isFalse();
    }

    @Test
    void reads_the_fan_out_and_a_list_of_fenced_nodes() {
        RedisReplicaSet set = SpecYaml.set("cache", "topology: {type: Tree, maxFanOut: 3}");
        set.getMetadata().setAnnotations(Map.of("redisreplicaset.io/fenced-nodes", "cache-1, cache-2,"));

        assertThat(IntentReader.intent(set, "r1").maintenance())
                .isEqualTo(new MaintenanceIntent(3, RolloutGates.DEFAULT, Set.of("cache-1", "cache-2"), false));
    }
}
