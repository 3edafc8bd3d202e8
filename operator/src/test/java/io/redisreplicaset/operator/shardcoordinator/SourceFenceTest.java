package io.redisreplicaset.operator.shardcoordinator;

import static io.redisreplicaset.operator.shardcoordinator.FakeSourceNode.MASTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.clusterimport.SourceSurvey.Kind;
import io.redisreplicaset.operator.node.ReplyBudget;
import io.redisreplicaset.operator.source.SourceAccess;
import io.redisreplicaset.operator.source.SourceSpecs;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Several sharded sets check and close the same node of a source.
final class SourceFenceTest {
    private static final String OPEN_SET = MASTER + "yield_obstacle:\r\n";
    private static final String YIELDED_SET = OPEN_SET + "source_stage:yielded\r\n";

    private final FakeSourceNode node;
    private final Importer west = new Importer(Optional.of("west-uid"));
    private final Importer north = new Importer(Optional.of("north-uid"));
    private final Importer nameless = new Importer(Optional.empty());

    private final class Importer {
        private final Optional<String> id;
        private final Set<String> closedIds = ConcurrentHashMap.newKeySet();

        Importer(Optional<String> id) {
            this.id = id;
        }

        /// Returns the survey's failures.
        String survey(Kind kind) {
            var access = (SourceAccess.Known)
                    SourceAccess.of(SourceSpecs.plain(node.host(), node.port()), (_, _) -> Optional.empty())
                            .onBehalfOf("shop", "orders", id);
            return String.join(
                    "; ",
                    SourceSurveyor.survey(kind, access, List.of(), List.of(), closedIds, ReplyBudget.UNLIMITED)
                            .failures());
        }

        void checkAndClose() {
            assertThat(survey(Kind.CHECK)).isEmpty();
            assertThat(survey(Kind.CLOSE)).isEmpty();
        }
    }

    SourceFenceTest() throws IOException {
        node = new FakeSourceNode();
        node.start();
    }

    @AfterEach
    void stop() throws IOException {
        node.close();
    }

    @Test
    void a_source_that_lists_more_slots_than_a_cluster_has_is_refused_before_they_are_parsed() {
        node.slots = "0 ".repeat(400_000);

        assertThat(west.survey(Kind.READ)).contains("CLUSTER NODES: expected at most");
    }

    @Test
    void only_the_set_that_closed_a_redis_server_can_close_it_again_even_after_a_restart() {
        west.checkAndClose();
        String fence = Long.toString(1_000_001L + Math.floorMod("west-uid".hashCode(), 2_000_000_000));
        assertThat(node.fence).isEqualTo(fence);

        new Importer(Optional.of("west-uid")).checkAndClose();

        for (Importer other : List.of(north, nameless)) {
            assertThat(other.survey(Kind.CHECK)).contains("another cut-over has closed it");
            assertThat(other.survey(Kind.CLOSE)).contains("another cut-over has closed it");
        }
        assertThat(node.fence).isEqualTo(fence);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", MASTER})
    void a_nameless_closure_can_be_repeated_only_by_its_set_and_only_until_the_node_is_reopened(String open) {
        node.setInfo = open;
        nameless.checkAndClose();

        nameless.checkAndClose();
        assertThat(north.survey(Kind.CHECK)).containsPattern("has closed it|already yielded");

        node.setInfo = open;
        node.fence = "0";
        assertThat(nameless.survey(Kind.READ)).isEmpty();
        new Importer(Optional.empty()).checkAndClose();
        assertThat(nameless.survey(Kind.CHECK)).containsPattern("has closed it|already yielded");
    }

    @Test
    void a_set_gets_the_name_of_its_successor_only_if_it_can_accept_one() {
        for (String info : List.of(OPEN_SET, MASTER, YIELDED_SET, "set_role:replica\r\n")) {
            node.setInfo = info;
            assertThat(west.survey(Kind.CLOSE)).isEmpty();
        }

        assertThat(node.yields)
                .containsExactly("REPLICASET YIELD west-uid shop/orders", "REPLICASET YIELD", "REPLICASET YIELD");
    }

    @Test
    void a_set_that_has_yielded_passes_the_check_of_its_successor_only() {
        node.setInfo = YIELDED_SET + "successor_id:west-uid\r\nsuccessor_name:shop/west\r\n";

        assertThat(west.survey(Kind.CHECK)).isEmpty();
        assertThat(north.survey(Kind.CHECK)).contains("already yielded to shop/west");
        assertThat(nameless.survey(Kind.CHECK)).contains("already yielded to shop/west");
    }

    private FakeSourceNode secondMaster(String slots) throws IOException {
        FakeSourceNode second = new FakeSourceNode();
        second.start();
        second.slots = slots;
        second.peers = List.of(node);
        node.peers = List.of(second);
        return second;
    }

    @Test
    void a_set_that_finds_the_first_master_closed_by_another_closes_no_other_node() throws IOException {
        node.slots = "0-99";
        west.checkAndClose();
        try (FakeSourceNode second = secondMaster("100-16383")) {
            assertThat(north.survey(Kind.CLOSE)).contains("another cut-over has closed it");
            assertThat(second.fence).isEqualTo("0");

            assertThat(west.survey(Kind.CLOSE)).isEmpty();
            assertThat(second.fence).isEqualTo(node.fence);
        }
    }

    @Test
    void no_node_is_closed_while_slot_0_has_no_master() {
        node.slots = "1-16383";

        assertThat(west.survey(Kind.CLOSE)).contains("slot 0 has no master");
        assertThat(node.fence).isEqualTo("0");
    }

    @Test
    void the_shards_of_a_recreated_set_get_another_token_and_so_link_again_with_its_id() {
        SourceAccess access = SourceAccess.of(SourceSpecs.plain("east", 6379), (_, _) -> Optional.empty());
        var before = (SourceAccess.Known) access.onBehalfOf("shop", "orders", Optional.of("first-uid"));
        var after = (SourceAccess.Known) access.onBehalfOf("shop", "orders", Optional.of("second-uid"));

        assertThat(after.token()).isNotEqualTo(before.token()).isEqualTo(after.field("token"));
    }

    @Test
    void a_shard_without_slots_is_not_asked_to_yield() throws IOException {
        try (FakeSourceNode idle = secondMaster("")) {
            node.setInfo = OPEN_SET;
            idle.setInfo = OPEN_SET;

            nameless.checkAndClose();

            assertThat(nameless.survey(Kind.CHECK)).as("a repeated cut-over").isEmpty();
            assertThat(node.yields).hasSize(1);
            assertThat(idle.yields).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"slots_migrating:8192", "slots_hidden_keys:1"})
    void a_shard_that_is_moving_slots_fails_the_check(String field) {
        node.setInfo = OPEN_SET + field + "\r\n";

        assertThat(west.survey(Kind.CHECK)).contains("it is migrating slots");
    }

    @Test
    void a_set_that_could_not_commit_a_yield_fails_the_check() {
        node.setInfo = MASTER + "yield_obstacle:it needs 2 data nodes\r\n";

        assertThat(west.survey(Kind.CHECK)).contains("could not commit a yield: it needs 2");
        assertThat(node.yields).isEmpty();
    }
}
