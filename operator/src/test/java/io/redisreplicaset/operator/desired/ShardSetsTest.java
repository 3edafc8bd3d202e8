package io.redisreplicaset.operator.desired;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.redisreplicaset.operator.api.ConditionStatus;
import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.Problem;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.RedisShardedSet;
import io.redisreplicaset.operator.api.SetCondition;
import io.redisreplicaset.operator.api.SpecRules;
import io.redisreplicaset.operator.api.SpecYaml;
import io.redisreplicaset.operator.api.TlsMode;
import io.redisreplicaset.operator.api.TlsStatus;
import io.redisreplicaset.operator.failure.Obstacle;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// The shards' replica sets: what they are built from, when they get a new template, and what they may start on.
final class ShardSetsTest {
    private static final String VOLUMES = "persistence: {enabled: true, size: 1Gi}";
    private static final RedisShardedSet ORIGINAL = parent("replicas: 3");
    private static final RedisShardedSet CHANGED = parent("replicas: 5");

    private final Map<Integer, RedisReplicaSet> shards = new HashMap<>(Map.of(
            0, shard(ORIGINAL, 0, Phase.RUNNING),
            1, shard(ORIGINAL, 1, Phase.RUNNING),
            2, shard(ORIGINAL, 2, Phase.RUNNING)));

    @Test
    void a_template_change_is_applied_to_the_next_shard_only_after_the_previous_shard_is_updated() {
        assertThat(ShardRollout.next(ORIGINAL, shards, false)).isEmpty();
        assertThat(ShardRollout.next(CHANGED, shards, true)).isEmpty();
        for (int index = 0; index < 3; index++) {
            assertThat(ShardRollout.next(CHANGED, shards, false)).containsOnlyKeys(index);
            RedisReplicaSet updated = shard(CHANGED, index, Phase.RUNNING);
            shards.put(index, updated.withSpec(updated.getSpec(), 2));
            assertThat(ShardRollout.next(CHANGED, shards, false))
                    .as("with an outdated status")
                    .isEmpty();
            shards.put(index, shard(CHANGED, index, Phase.UPDATING));
            assertThat(ShardRollout.next(CHANGED, shards, false)).isEmpty();
            shards.put(index, updated);
        }
        assertThat(ShardRollout.outdated(CHANGED, shards)).isEmpty();
    }

    @Test
    void a_template_rollout_updates_an_unhealthy_shard_first() {
        shards.put(2, shard(ORIGINAL, 2, Phase.DEGRADED));

        assertThat(ShardRollout.next(CHANGED, shards, false)).containsOnlyKeys(2);
    }

    @Test
    void a_shard_that_never_ran_does_not_block_the_template_rollout() {
        shards.put(2, shard(CHANGED, 2, Phase.CREATING));

        assertThat(ShardRollout.next(CHANGED, shards, false)).containsOnlyKeys(0);
    }

    @Test
    void a_template_change_is_applied_to_shards_that_are_down_even_if_an_updated_shard_is_degraded() {
        shards.put(0, shard(CHANGED, 0, Phase.DEGRADED));
        shards.put(2, shard(ORIGINAL, 2, Phase.BLOCKED));
        shards.put(3, shard(ORIGINAL, 3, Phase.CREATING));
        shards.put(4, shard(ORIGINAL, 4, Phase.DEGRADED));

        assertThat(ShardRollout.next(CHANGED, shards, false)).containsOnlyKeys(2, 3);
    }

    @Test
    void paused_is_applied_to_all_shards_at_once_without_other_pending_template_changes() {
        assertThat(ShardRollout.next(parent("replicas: 5, paused: true"), shards, true)
                        .values())
                .hasSize(3)
                .allMatch(shard -> shard.getSpec().paused() && shard.getSpec().replicas() == 3);
    }

    @Test
    void another_password_secret_waits_for_migrations_and_then_reaches_all_shards_before_other_changes() {
        RedisShardedSet edited = parent("replicas: 5, auth: {secretRef: {name: mine}}");

        assertThat(ShardRollout.next(edited, shards, true)).isEmpty();
        assertThat(ShardRollout.next(edited, shards, false).values())
                .hasSize(3)
                .allMatch(shard -> NodeSecret.reference(shard).name().equals("mine"))
                .allMatch(shard -> shard.getSpec().replicas() == 3);
    }

    @Test
    void hibernation_waits_for_migrations_and_then_reaches_all_shards() {
        assertThat(ShardRollout.next(parent("hibernated: true"), shards, true)).isEmpty();
        assertThat(ShardRollout.next(parent("hibernated: true"), shards, false)).hasSize(3);
    }

    @Test
    void a_shard_master_is_selected_by_the_entry_service_and_allowed_by_other_shards_network_policies() {
        Pod master = SampleObjectsTest.pod(shard(ORIGINAL, 1, Phase.RUNNING), 0, NodeRole.MASTER, "image");
        Map<String, String> labels = master.getMetadata().getLabels();
        NetworkPolicy policy = SetNetworkPolicy.policy(
                shard(parent("networkPolicy: {clientPodLabels: {app: shop}}"), 0, Phase.RUNNING), Optional.empty());

        assertThat(labels)
                .containsAllEntriesOf(NodeServices.entry(ORIGINAL).getSpec().getSelector());
        assertThat(policy.getSpec().getIngress().getFirst().getFrom())
                .anySatisfy(peer -> assertThat(labels)
                        .containsAllEntriesOf(peer.getPodSelector().getMatchLabels()));
    }

    @Test
    void a_shard_with_a_user_supplied_certificate_announces_its_dns_name_instead_of_its_ip() {
        List<String> ips = List.of("10.0.0.7");

        assertThat(ShardSets.announcedHost(ShardSets.set(parent("tls: {}"), 1), ips))
                .contains("10.0.0.7");
        assertThat(ShardSets.announcedHost(ShardSets.set(parent("tls: {secretName: mine}"), 1), ips))
                .contains("orders-s1.shop.svc");
    }

    @Test
    void a_shard_takes_over_neither_an_unrelated_set_nor_its_pvcs() {
        RedisReplicaSet unrelated = SpecYaml.set("orders-s1", VOLUMES);
        ShardCreation creation = new ShardCreation(ORIGINAL, 1);

        assertThat(creation.obstacle(unrelated).orElseThrow().failure()).contains("is not owned by this set");
        assertThat(creation.obstacle(pvcs(unrelated)).orElseThrow().failure())
                .contains("data-orders-s1-0", "another name", "lower spec.shards to 1");
    }

    @Test
    void a_shard_reuses_its_orphaned_replica_set_or_its_pvcs() {
        RedisReplicaSet orphan = shard(ORIGINAL, 1, Phase.DEGRADED);
        orphan.getMetadata().setOwnerReferences(List.of());
        ShardCreation creation = new ShardCreation(CHANGED, 1);

        assertThat(creation.obstacle(orphan)).isEmpty();
        assertThat(creation.obstacle(pvcs(orphan))).isEmpty();
    }

    @Test
    void spec_adopt_requires_a_running_set_and_users_cannot_set_spec_shard_themselves() {
        RedisShardedSet parent = SpecYaml.shardedSet("orders", "{shards: 1, adopt: cache}");
        RedisReplicaSet cache = SpecYaml.set("cache", "{}");
        RedisReplicaSet adopted = ShardSets.set(parent, 0);
        ShardCreation creation = new ShardCreation(parent, 0);

        assertThat(creation.obstacle(List.of()).orElseThrow().failure()).startsWith("spec.adopt");
        assertThat(creation.obstacle(cache).orElseThrow().failure()).contains("only while it is Running");
        assertThat(SpecRules.problems(adopted, cache.getSpec())).isEmpty();
        assertThat(SpecRules.problems(cache.withSpec(adopted.getSpec(), 2), cache.getSpec()))
                .extracting(Problem::field)
                .containsExactly("spec.shard");
    }

    @Test
    void added_shards_use_the_password_secret_of_the_adopted_set() {
        RedisShardedSet parent = SpecYaml.shardedSet("orders", "{shards: 2, adopt: cache}");

        assertThat(NodeSecret.reference(ShardSets.set(parent, 1)))
                .isEqualTo(NodeSecret.reference(SpecYaml.set("cache", "{}")));
    }

    @Test
    void a_recreated_sharded_set_is_blocked_if_it_omits_its_earlier_spec_adopt() {
        RedisShardedSet earlier =
                SpecYaml.shardedSet("orders", "{shards: 2, adopt: cache, template: {" + VOLUMES + "}}");
        RedisReplicaSet cache = shard(earlier, 0, Phase.RUNNING);

        assertThat(new ShardCreation(ORIGINAL, 0).earlierFirstShard(List.of(cache)))
                .isPresent();
        assertThat(new ShardCreation(ORIGINAL, 0).earlierFirstShard(pvcs(cache)))
                .isPresent();
        assertThat(new ShardCreation(earlier, 0).earlierFirstShard(pvcs(cache))).isEmpty();
    }

    @Test
    void a_renamed_copy_of_a_shard_is_refused() {
        assertThat(SpecRules.problems(SpecYaml.set("copy", "shard: {of: orders, index: 1}"), null))
                .extracting(Problem::field)
                .containsExactly("spec.shard");
    }

    @Test
    void template_changes_are_not_applied_to_hibernated_shards() {
        shards.replaceAll((index, _) -> shard(parent("hibernated: true"), index, Phase.HIBERNATED));

        assertThat(ShardRollout.next(parent("hibernated: true, image: new"), shards, false))
                .isEmpty();
    }

    @Test
    void enabling_or_disabling_tls_first_moves_every_shard_to_preferred_mode() {
        assertThat(rollOut(parent("tls: {secretName: mine}")))
                .containsExactly("0 preferred", "1 preferred", "2 preferred", "0 required", "1 required", "2 required");
        assertThat(ShardRollout.next(ORIGINAL, shards, false).values())
                .extracting("spec.tls.secretName")
                .containsExactly("mine");
        assertThat(rollOut(ORIGINAL))
                .containsExactly("0 preferred", "1 preferred", "2 preferred", "0 no", "1 no", "2 no");
    }

    @Test
    void one_shard_without_tls_does_not_open_the_others_to_plaintext() {
        assertThat(rollOut(parent("tls: {}"))).isNotEmpty();
        shards.put(1, shard(ORIGINAL, 1, Phase.RUNNING));

        assertThat(rollOut(parent("tls: {}"))).containsExactly("1 preferred", "1 required");
    }

    @Test
    void a_new_set_does_not_start_on_the_pvcs_of_an_unfinished_restore() {
        RedisShardedSet restored = SpecYaml.shardedSet(
                "orders", "{shards: 2, bootstrap: {fromBackup: {name: b}}, template: {" + VOLUMES + "}}");
        List<PersistentVolumeClaim> left = pvcs(shard(restored, 1, Phase.RUNNING));

        for (RedisShardedSet again : List.of(restored, ORIGINAL)) {
            ShardCreation creation = new ShardCreation(again, 0);
            assertThat(creation.unfinishedRestore(left))
                    .map(Obstacle::failure)
                    .get()
                    .asString()
                    .startsWith("PVC data-orders-s1-0 is left");
            assertThat(creation.unfinishedRestore(pvcs(shard(ORIGINAL, 1, Phase.RUNNING))))
                    .isEmpty();
        }
    }

    /// Lets each update succeed, and returns the index and the TLS mode of each.
    private List<String> rollOut(RedisShardedSet parent) {
        List<String> updates = new ArrayList<>();
        for (int step = 0; step < 3 * shards.size(); step++) {
            ShardRollout.next(parent, shards, false).forEach((index, desired) -> {
                TlsMode mode = TlsSetup.wantedBy(desired.getSpec()).mode();
                RedisReplicaSet updated = shard(parent, index, Phase.RUNNING);
                updated.setSpec(desired.getSpec());
                updated.setStatus(updated.getStatus().toBuilder()
                        .tls(new TlsStatus(mode, "", Instant.EPOCH))
                        .build());
                shards.put(index, updated);
                updates.add(index + " " + mode.directive());
            });
        }
        return updates;
    }

    private static List<PersistentVolumeClaim> pvcs(RedisReplicaSet set) {
        return List.of(DesiredObjects.pvc(set, 0).orElseThrow());
    }

    private static RedisShardedSet parent(String fields) {
        return SpecYaml.shardedSet("orders", "{shards: 3, template: {" + VOLUMES + ", " + fields + "}}");
    }

    private static RedisReplicaSet shard(RedisShardedSet parent, int index, Phase phase) {
        RedisReplicaSet shard = ShardSets.set(parent, index);
        shard.getMetadata().setUid("shard-" + index);
        shard.getMetadata().setGeneration(1L);
        shard.setStatus(RedisReplicaSetStatus.empty().toBuilder()
                .observedGeneration(1)
                .phase(phase)
                .masterEpoch(phase == Phase.CREATING ? 0 : 1)
                .readyReplicas(phase == Phase.CREATING || phase == Phase.BLOCKED ? 0 : 2)
                .condition(new SetCondition(
                        ConditionType.STALLED,
                        ConditionStatus.of(phase == Phase.BLOCKED),
                        phase.word(),
                        "",
                        Instant.EPOCH,
                        1L))
                .updatedReplicas(shard.getSpec().replicas())
                .build());
        return shard;
    }
}
