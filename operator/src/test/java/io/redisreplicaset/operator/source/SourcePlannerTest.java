package io.redisreplicaset.operator.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.AuthSpec;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.SourceSpec;
import io.redisreplicaset.operator.api.SourceState;
import io.redisreplicaset.operator.source.SourcePlan.Order;
import io.redisreplicaset.operator.source.SourcePlan.Withdraw;
import io.redisreplicaset.operator.topology.model.SourceOutlook;
import io.redisreplicaset.operator.topology.model.SourceRecord;
import io.redisreplicaset.operator.topology.model.SourceReport;
import io.redisreplicaset.operator.topology.model.SourceReport.Cutover;
import io.redisreplicaset.operator.topology.model.SourceReport.Link;
import io.redisreplicaset.operator.topology.model.SourceReport.Stage;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class SourcePlannerTest {
    private static final SourceAccess.Known ACCESS = new SourceAccess.Known("token", "text");
    private static final SourcePlan IDLE = new SourcePlan.Idle();

    private Optional<SourceAccess> access = Optional.of(ACCESS);
    private Optional<String> cutover = Optional.empty();
    private Optional<String> replace = Optional.empty();
    private Optional<String> sentApproval = Optional.empty();
    private Stage stage = Stage.FOLLOWING;
    private Cutover attempt = Cutover.NONE;
    private String kind = "";
    private String token = "token";
    private boolean isSettled = true;
    private boolean holdsData = true;
    private boolean mayFailBack;

    private DesiredSource desired() {
        return new DesiredSource(access.map(known -> new DesiredSource.Source("old:6379", known)), cutover, replace);
    }

    private SourceReport report() {
        return new SourceReport(
                stage,
                isSettled,
                token,
                Link.UP,
                "",
                0,
                attempt,
                kind,
                "it is slow",
                "abc",
                mayFailBack,
                SourceRecord.NONE,
                SourceOutlook.NONE);
    }

    private SourcePlanner planner() {
        SourceMemory memory = SourceMemory.of(RedisReplicaSetStatus.empty()).after(desired(), report(), Instant.EPOCH);
        return new SourcePlanner(desired(), report(), memory, !holdsData, sentApproval);
    }

    private SourcePlan plan() {
        return planner().next();
    }

    private SourceStatusReport statusReport() {
        return SourceStatusReport.of(planner(), "").orElseThrow();
    }

    private String refusal() {
        return ((Withdraw) plan()).event().orElseThrow().message();
    }

    @Test
    void a_shard_leaves_starting_and_cancelling_a_cutover_to_its_sharded_set() {
        attempt = Cutover.FENCING;
        assertThat(planner().nextForShard()).isEqualTo(IDLE);

        cutover = Optional.of("force:abc");
        assertThat(planner().nextForShard()).isInstanceOf(Withdraw.class);
    }

    @Test
    void an_empty_set_starts_importing_without_approval() {
        stage = Stage.NONE;
        holdsData = false;
        assertThat(plan()).isEqualTo(Order.of("BEGIN"));
    }

    @Test
    void an_import_overwrites_existing_data_only_with_the_matching_replace_data_annotation() {
        stage = Stage.NONE;
        assertThat(plan()).isEqualTo(IDLE);
        assertThat(statusReport().message()).endsWith("redisreplicaset.io/replace-data=abc");

        replace = Optional.of("true");
        assertThat(refusal()).contains("expected abc", "got 'true'");

        replace = Optional.of("abc");
        assertThat(plan()).isEqualTo(new Order(List.of("REPLACE", "abc"), Optional.of("abc")));
    }

    @Test
    void a_sent_approval_stays_until_the_master_reports_its_effect() {
        replace = Optional.of("abc");
        sentApproval = replace;
        for (Stage unchanged : List.of(Stage.NONE, Stage.FOLLOWING)) {
            stage = unchanged;
            assertThat(plan()).isInstanceOf(Order.class);
        }

        stage = Stage.AWAITING;
        assertThat(plan()).isEqualTo(new Withdraw(DesiredSource.REPLACE_DATA, Optional.empty()));
    }

    @Test
    void an_approval_is_not_refused_for_the_new_name_that_its_own_full_sync_gave_the_data() {
        replace = Optional.of("old");
        assertThat(refusal()).contains("expected abc", "got 'old'");

        sentApproval = replace;
        assertThat(plan()).isEqualTo(new Withdraw(DesiredSource.REPLACE_DATA, Optional.empty()));
    }

    @Test
    void an_approval_that_a_failover_has_undone_is_refused() {
        stage = Stage.NONE;
        replace = Optional.of("old");
        sentApproval = replace;
        assertThat(refusal()).contains("expected abc", "got 'old'");
    }

    @Test
    void an_approval_that_comes_with_another_source_is_not_used_on_the_previous_one() {
        token = "previous";
        replace = Optional.of("abc");
        assertThat(plan()).isEqualTo(Order.of("UNLINK"));

        token = "";
        assertThat(plan()).isEqualTo(new Order(List.of("REPLACE", "abc"), Optional.of("abc")));
    }

    @Test
    void a_set_that_was_cut_over_does_not_import_again_even_if_it_is_empty() {
        stage = Stage.CUT_OVER;
        holdsData = false;
        assertThat(plan()).isEqualTo(IDLE);
    }

    @Test
    void a_set_that_has_yielded_links_to_its_source_only_while_its_data_is_unchanged() {
        stage = Stage.YIELDED;
        token = "";
        assertThat(plan()).isEqualTo(IDLE);
        assertThat(statusReport().message()).contains("cannot prove", "replace-data=abc");

        mayFailBack = true;
        assertThat(plan()).isEqualTo(new SourcePlan.Link(ACCESS));
    }

    @Test
    void a_leftover_cutover_request_is_refused_before_a_failback_so_that_it_takes_no_writes_back() {
        stage = Stage.YIELDED;
        token = "";
        mayFailBack = true;
        cutover = Optional.of("safe");

        assertThat(plan()).isInstanceOf(Withdraw.class);
    }

    @Test
    void a_new_master_connects_to_the_source_before_the_cutover() {
        cutover = Optional.of("safe");
        token = "";
        assertThat(plan()).isEqualTo(new SourcePlan.Link(ACCESS));

        token = "token";
        assertThat(plan()).isEqualTo(Order.of("CUTOVER", "safe"));
    }

    @Test
    void no_cutover_starts_while_the_secret_of_the_source_is_unusable() {
        cutover = Optional.of("safe");
        access = Optional.of(new SourceAccess.Lacking("Secret old has no key password"));
        assertThat(plan()).isEqualTo(IDLE);
        assertThat(statusReport().state()).isEqualTo(SourceState.FAILING);
    }

    @ParameterizedTest
    @EnumSource(names = {"WAITING", "HOLDING", "FENCING"})
    void a_running_cutover_is_cancelled_when_its_annotation_is_removed(Cutover found) {
        attempt = found;
        kind = "safe";
        cutover = Optional.of("safe");
        assertThat(plan()).isEqualTo(IDLE);

        cutover = Optional.empty();
        assertThat(plan()).isEqualTo(Order.of("CUTOVER", "cancel"));
    }

    @ParameterizedTest
    @EnumSource(names = {"WAITING", "FAILED"})
    void a_safe_cutover_request_replaces_a_running_unfenced_cutover(Cutover found) {
        attempt = found;
        kind = "unfenced";
        cutover = Optional.of("safe");
        assertThat(plan()).isEqualTo(Order.of("CUTOVER", "safe"));

        access = Optional.of(new SourceAccess.Lacking("Secret old has no key password"));
        assertThat(plan()).isEqualTo(Order.of("CUTOVER", "cancel"));
    }

    @Test
    void the_cutover_annotation_is_kept_until_no_failover_can_undo_the_cutover() {
        cutover = Optional.of("safe");
        stage = Stage.CUT_OVER;
        isSettled = false;
        assertThat(statusReport().state()).isEqualTo(SourceState.CUTTING_OVER);
        assertThat(plan()).isEqualTo(IDLE);

        isSettled = true;
        assertThat(plan()).isEqualTo(new Withdraw(DesiredSource.CUTOVER, Optional.empty()));
    }

    @Test
    void a_failed_cutover_is_not_retried_automatically() {
        cutover = Optional.of("safe");
        attempt = Cutover.FAILED;
        assertThat(refusal()).contains("it is slow");
    }

    @Test
    void a_forced_cutover_must_name_the_imported_data_and_needs_no_connection_to_the_source() {
        token = "";
        cutover = Optional.of("force:other");
        assertThat(refusal()).contains("expected abc");

        cutover = Optional.of("force:abc");
        assertThat(plan()).isEqualTo(Order.of("FORCE", "abc"));
    }

    @Test
    void an_invalid_cutover_value_is_rejected_with_the_valid_ones() {
        cutover = Optional.of("true");
        assertThat(refusal()).contains("expected safe, unfenced or force:abc, got 'true'");
    }

    @Test
    void removing_the_source_makes_a_set_writable_only_if_it_has_imported_nothing() {
        access = Optional.empty();
        assertThat(plan()).isEqualTo(Order.of("UNLINK"));
        assertThat(statusReport().state()).isEqualTo(SourceState.DETACHED);

        stage = Stage.AWAITING;
        assertThat(plan()).isEqualTo(Order.of("END"));
    }

    @Test
    void the_source_config_fingerprint_depends_on_the_secret_version_and_not_on_the_password() {
        SourceSpec source = new SourceSpec("old", 6379, null, new AuthSpec.SecretRef("old", "password"), null);

        assertThat(token(source, "one", "1"))
                .isEqualTo(token(source, "two", "1"))
                .isNotEqualTo(token(source, "one", "2"));
    }

    private static String token(SourceSpec source, String password, String version) {
        SourceAccess found = SourceAccess.of(source, (_, _) -> Optional.of(new SourceAccess.Entry(password, version)));
        return ((SourceAccess.Known) found).token();
    }

    @Test
    void a_set_that_held_data_or_was_cut_over_counts_as_previously_used() {
        assertThat(SourceMemory.of(RedisReplicaSetStatus.empty()).wasInUse()).isFalse();
        assertThat(SourceState.values())
                .filteredOn(state -> new SourceMemory(
                                Optional.of(state), Optional.empty(), Optional.empty(), Optional.empty())
                        .wasInUse())
                .containsExactlyInAnyOrder(SourceState.HOLDS_DATA, SourceState.CUT_OVER);
    }
}
