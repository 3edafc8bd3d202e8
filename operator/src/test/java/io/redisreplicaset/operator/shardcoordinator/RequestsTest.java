package io.redisreplicaset.operator.shardcoordinator;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.redisreplicaset.operator.CommittedFile;
import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisShardedSetStatus;
import io.redisreplicaset.operator.desired.Annotations;
import io.redisreplicaset.operator.desired.RestartRequest;
import io.redisreplicaset.operator.resource.IntentReader;
import io.redisreplicaset.operator.resource.MaintenanceIntentReader;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Annotations on a sharded set of three shards.
final class RequestsTest {
    private static final String PREFIX = "redisreplicaset.io/";
    private static final String RESTART = RestartRequest.ANNOTATION;
    private static final String SWITCHOVER = IntentReader.SWITCHOVER_TO;
    private static final String FENCED = MaintenanceIntentReader.FENCED_NODES;
    private static final String RESTORE_TEST = PREFIX + "restore-test";
    private static final Duration A_WHILE = Duration.ofSeconds(40);

    private final FakeShardedSet set = FakeShardedSet.running(3);

    static Stream<String> documented() {
        return Pattern.compile("(?m)^\\| `([a-z-]+)` \\|")
                .matcher(new CommittedFile("docs/annotations.md").text())
                .results()
                .map(row -> PREFIX + row.group(1))
                .filter(key -> !key.equals(RESTORE_TEST))
                .distinct();
    }

    /// All shards must restore one point, so the sharded set runs that test itself.
    @Test
    void a_restore_test_reaches_no_shard_and_is_not_refused() {
        set.annotate(RESTORE_TEST, "x");
        set.run(A_WHILE);

        assertThat(shardsWith(RESTORE_TEST)).isEmpty();
        assertThat(refusals()).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("documented")
    void every_documented_annotation_reaches_a_shard_or_is_refused_by_a_rule_of_its_own(String key) {
        set.annotate(key, "x");
        set.run(A_WHILE);

        assertThat(shardsWith(key).size() + refusals().size()).isOne();
        assertThat(refusals()).noneMatch(why -> why.contains("expected one of"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        redisreplicaset.io/switchover-to | catalog-s1-3 | such as catalog-s0-0, got catalog-s1-3
        redisreplicaset.io/fenced-nodes | catalog-s0-1,catalog-1 | such as catalog-s0-0, got catalog-1
        redisreplicaset.io/approve-master-update | yes | status.revision of one shard
        redisreplicaset.io/volume-snapshot | monday | rrs catalog-s0 redisreplicaset.io/volume-snapshot=monday
        redisreplicaset.io/cutover | safe | spec.source
        redisreplicaset.io/set-id | x | expected one of allow-data-loss,
        catalog-s1.redisreplicaset.io/restart | now | kubectl -n shop annotate --overwrite rrs catalog-s1
        catalog-s7.redisreplicaset.io/restart | now | such as catalog-s0, got catalog-s7
        """)
    void a_refusal_gives_the_right_form_and_leaves_the_set_ready(String key, String value, String advice) {
        set.annotate(key, value);

        assertThat(refusals()).singleElement().asString().contains(key, advice);
        assertThat(set.trueConditions()).contains(ConditionType.READY);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_switchover_reaches_its_shard_once_until_it_is_requested_again(boolean isFile) {
        set.isManifestFile = isFile;
        set.conflicts = 1;
        set.annotate(SWITCHOVER, "catalog-s1-2");
        assertThat(shardsWith(SWITCHOVER)).containsExactly(1);
        assertThat(Annotations.of(set.resource()).containsKey(SWITCHOVER)).isEqualTo(isFile);

        set.annotateShard(1, SWITCHOVER, Optional.empty());
        set.shard(1).failOver(true);
        set.restartOperator();
        set.run(A_WHILE);
        assertThat(shardsWith(SWITCHOVER)).isEmpty();

        remove(SWITCHOVER);
        set.annotate(SWITCHOVER, "catalog-s1-2");
        assertThat(set.messagesOf(Reason.REQUEST_FORWARDED)).hasSize(2);
    }

    @Test
    void an_approval_reaches_the_shard_with_that_revision() {
        RedisReplicaSet shard = set.shard(2).resource;
        shard.setStatus(shard.getStatus().toBuilder().revision("abc").build());

        set.annotate(MaintenanceIntentReader.APPROVE_MASTER_UPDATE, "abc");

        assertThat(shardsWith(MaintenanceIntentReader.APPROVE_MASTER_UPDATE)).containsExactly(2);
    }

    @Test
    void an_approval_of_data_loss_that_is_meant_for_a_blocked_shard_is_refused() {
        set.shard(1).report(Phase.BLOCKED);

        set.annotate(IntentReader.ALLOW_DATA_LOSS, "7");

        assertThat(refusals()).singleElement().asString().contains("rrs catalog-s1 " + IntentReader.ALLOW_DATA_LOSS);
        assertThat(Annotations.of(set.resource())).isEmpty();
    }

    @Test
    void fences_add_to_those_of_a_shard_and_end_with_the_annotation() {
        set.annotateShard(0, FENCED, Optional.of("catalog-s0-2"));
        set.annotate(FENCED, "catalog-s0-1, catalog-s2-0");
        assertThat(fenced()).containsExactlyInAnyOrder("catalog-s0-1", "catalog-s0-2", "catalog-s2-0");

        remove(FENCED);

        assertThat(fenced()).containsExactly("catalog-s0-2");
    }

    @Test
    void a_restart_takes_one_shard_at_a_time_and_spares_later_shards_and_their_own_restarts() {
        set.annotate(RESTART, "monday");
        for (int index = 0; index < 3; index++) {
            set.restartOperator();
            set.run(A_WHILE);
            assertThat(shardsWith(RESTART)).hasSize(index + 1);
            assertThat(set.status.phaseReason()).isEqualTo(index + " of 3 shards have restarted");
            set.shard(index).finishRestart();
        }
        set.runUntil(Phase.RUNNING);

        set.annotateShard(1, RESTART, Optional.of("tuesday"));
        set.shard(1).finishRestart();
        remove(RESTART);
        set.annotate(RESTART, "monday");
        set.apply("shards: 4");
        set.runUntil(Phase.RUNNING);

        assertThat(shardsWith(RESTART)).containsExactly(0, 1, 2);
        assertThat(RestartRequest.on(set.shard(1).resource)).contains("tuesday");
    }

    @Test
    void a_restart_begins_with_an_unhealthy_shard_and_its_removal_spares_the_rest() {
        set.shard(2).report(Phase.DEGRADED);
        set.annotate(RESTART, "monday");

        remove(RESTART);
        set.shard(2).finishRestart();
        set.runUntil(Phase.RUNNING);

        assertThat(shardsWith(RESTART)).containsExactly(2);
    }

    @Test
    void a_restart_is_refused_while_all_shards_are_hibernated() {
        set.apply("shards: 3, template: {hibernated: true, persistence: {enabled: true, size: 1Gi}}");

        set.annotate(RESTART, "monday");

        assertThat(refusals()).singleElement().asString().contains("the set is hibernated");
        assertThat(new Requests(set.resource()).restarting()).isEmpty();
    }

    @Test
    void a_restart_waits_for_a_running_migration() {
        set.masters.stallsCopies = true;
        set.apply("shards: 2");
        set.run(A_WHILE);
        set.annotate(RESTART, "monday");
        assertThat(shardsWith(RESTART)).isEmpty();

        set.masters.stallsCopies = false;
        set.run(A_WHILE);

        assertThat(shardsWith(RESTART)).containsExactly(0);
    }

    @Test
    void a_restart_that_would_lose_the_data_is_refused() {
        set.apply("shards: 3, template: {replicas: 1}");

        set.annotate(RESTART, "monday");

        assertThat(refusals()).singleElement().asString().contains("Raise spec.template.replicas");
        assertThat(new Requests(set.resource()).restarting()).isEmpty();
    }

    @Test
    void a_paused_shard_refuses_a_switchover_and_is_skipped_by_a_restart() {
        set.apply("shards: 3, pausedShards: [catalog-s0]");

        set.annotate(SWITCHOVER, "catalog-s0-1");
        set.annotate(RESTART, "monday");

        assertThat(refusals()).singleElement().asString().contains("catalog-s0 is paused");
        assertThat(shardsWith(RESTART)).containsExactly(1);
    }

    @Test
    void what_an_earlier_release_ignored_stays_without_effect_until_it_changes() {
        JsonMapper json = JsonMapper.builder().findAndAddModules().build();
        ObjectNode stored = json.valueToTree(set.status);
        set.status = json.convertValue(stored.without("annotations"), RedisShardedSetStatus.class);
        Annotations.of(set.resource())
                .putAll(Map.of(
                        RESTART,
                        "monday",
                        SWITCHOVER,
                        "catalog-s1-2",
                        FENCED,
                        "catalog-s0-0",
                        IntentReader.ALLOW_DATA_LOSS,
                        "1"));

        set.restartOperator();
        set.run(A_WHILE);

        assertThat(set.shards.values())
                .allMatch(shard -> Annotations.of(shard.resource).isEmpty());
        assertThat(new Requests(set.resource()).value(IntentReader.ALLOW_DATA_LOSS))
                .isEmpty();
        assertThat(refusals()).hasSize(4).allMatch(why -> why.contains("older than the operator's upgrade"));
        assertThat(set.status.phase()).isEqualTo(Phase.RUNNING);

        set.annotate(RESTART, "tuesday");
        assertThat(shardsWith(RESTART)).containsExactly(0);
    }

    private void remove(String key) {
        set.removeAnnotation(set.resource(), key);
        set.signalChange();
    }

    private List<String> refusals() {
        return set.messagesOf(Reason.REQUEST_REFUSED);
    }

    private Stream<String> fenced() {
        return set.shards.values().stream()
                .flatMap(shard -> IntentReader.intent(shard.resource, "").maintenance().fencedNodes().stream());
    }

    private List<Integer> shardsWith(String key) {
        return set.shards.values().stream()
                .filter(shard -> Annotations.get(shard.resource, key).isPresent())
                .map(shard -> shard.index)
                .toList();
    }
}
