package io.redisreplicaset.operator.reconcile.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisShardedSet;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ArchiveParentTest {
    private static final KubernetesSerialization YAML = new KubernetesSerialization();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            False | RestoreStarted   | null                      |      | true
            False | RestoreSkipped   | null                      |      | false
            True  | RestoreCompleted | null                      |      | false
            True  | RestoreCompleted | {kind: Archive, from: a/} | a/   | false
            True  | RestoreCompleted | {kind: Import, from: old} |      | false
            """)
    void the_archiver_waits_only_while_a_restore_has_yet_to_name_its_archive(
            String isRestored, String reason, String origin, String path, boolean isPending) {
        String yaml = """
                spec: {bootstrap: {fromArchive: {store: {claimName: store}, path: shop/carts}}}
                status: {origin: %s, conditions: [{type: Restored, status: "%s", reason: %s}]}
                """.formatted(origin, isRestored, reason);
        RedisReplicaSet single = YAML.unmarshal(yaml, RedisReplicaSet.class);
        RedisShardedSet sharded = YAML.unmarshal(yaml, RedisShardedSet.class);

        assertThat(ArchiveParent.of(single, single.getStatus()))
                .isEqualTo(ArchiveParent.of(sharded, sharded.getStatus()))
                .isEqualTo(new ArchiveParent(Optional.ofNullable(path), isPending));
    }
}
