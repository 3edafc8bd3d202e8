package io.redisreplicaset.operator.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.OriginKind;
import io.redisreplicaset.operator.api.OriginStatus;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.SetCondition;
import io.redisreplicaset.operator.api.SourceState;
import io.redisreplicaset.operator.node.RespReply;
import io.redisreplicaset.operator.node.StatusMap;
import io.redisreplicaset.operator.source.DesiredSource;
import io.redisreplicaset.operator.source.SourceAccess;
import io.redisreplicaset.operator.source.SourceMemory;
import io.redisreplicaset.operator.source.SourceOrigin;
import io.redisreplicaset.operator.source.SourcePlan;
import io.redisreplicaset.operator.source.SourcePlanner;
import io.redisreplicaset.operator.source.SourceStatusReport;
import io.redisreplicaset.operator.topology.model.SourceReport;
import io.redisreplicaset.operator.topology.model.WriteFence;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Takes one replica set through several imports, cut-overs and data losses. Each step parses the master's status map,
/// plans, and stores the status for the next one.
final class SourceHistoryTest {
    private static final String SAFE_NOTE = "cutoverNote=no write was lost";
    private static final String LINKED_TO = "sourceStage=following;sourceLink=up;sourceToken=";

    private RedisReplicaSetStatus status = RedisReplicaSetStatus.empty();
    private Optional<String> source = Optional.empty();
    private Optional<String> cutover = Optional.empty();
    private boolean keepsRecord = true;
    private boolean isEmpty;

    /// @param fields the master's status fields, as `name=value;…`
    private SourcePlan reconcile(String fields) throws StatusMap.MissingField {
        var desired = new DesiredSource(
                source.map(host -> new DesiredSource.Source(host + ":6379", new SourceAccess.Known(host, ""))),
                cutover,
                Optional.empty());
        SourceMemory before = SourceMemory.of(status);
        SourceReport report = before.withoutEarlierCutover(SourceReportReader.read(statusMap(fields)));
        SourceMemory memory = before.after(desired, report, Instant.EPOCH);
        var planner = new SourcePlanner(desired, report, memory, isEmpty, Optional.empty());
        status = SourceSync.describe(SourceStatusReport.of(planner, ""), before, memory, Instant.EPOCH, 1)
                .apply(status);
        return planner.next();
    }

    private StatusMap statusMap(String fields) throws StatusMap.MissingField {
        Map<String, String> all = new HashMap<>(Map.of("role", "master", "replid", "abc", "sourceSettled", "1"));
        if (keepsRecord) {
            all.put("canPromoteYielded", "1");
        }
        Stream.of(fields.split(";", -1))
                .filter(field -> !field.isEmpty())
                .map(field -> field.split("=", 2))
                .forEach(halves -> all.put(halves[0], halves[1]));
        List<RespReply> elements = new ArrayList<>();
        all.forEach((name, value) -> {
            elements.add(new RespReply.Bulk(name));
            if (name.equals("leftBehind")) {
                elements.add(new RespReply.Sequence(Stream.of(value.split(",", -1))
                        .<RespReply>map(RespReply.Bulk::new)
                        .toList()));
                return;
            }
            elements.add(
                    value.matches("\\d+")
                            ? new RespReply.IntegerReply(Long.parseLong(value))
                            : new RespReply.Bulk(value));
        });
        return StatusMap.of(new RespReply.Sequence(elements));
    }

    private String condition() {
        SetCondition linked = status.condition(ConditionType.SOURCE_LINKED).orElseThrow();
        return linked.reason() + ": " + linked.message();
    }

    private WriteFence fence() {
        return SourceMemory.of(status).writeFence(cutover.isPresent());
    }

    private static SourcePlan order(String... words) {
        return new SourcePlan.Order(List.of(words), Optional.empty());
    }

    private void follow(String host) throws StatusMap.MissingField {
        source = Optional.of(host);
        reconcile(LINKED_TO + host + (keepsRecord ? ";importedFrom=" + host + ":6379" : ""));
    }

    private String cutOverFrom(String host) {
        return "sourceStage=cut-over;" + SAFE_NOTE
                + (keepsRecord
                        ? ";cutoverDone=safe;cutoverReplid=f0;cutoverOffset=7;importedFrom=" + host + ":6379"
                        : "");
    }

    private static String importOf(String importId) {
        return LINKED_TO + "west;importedFrom=west:6379;importId=" + importId;
    }

    private String cutOverOf(String importId) {
        return cutOverFrom("west") + ";importId=" + importId;
    }

    private void importAndCutOver(String importId) throws StatusMap.MissingField {
        source = Optional.of("west");
        reconcile(importOf(importId));
        reconcile(cutOverOf(importId));
    }

    @Test
    void what_stays_behind_is_named_while_following_by_the_cutover_and_after_the_import_has_ended()
            throws StatusMap.MissingField {
        source = Optional.of("west");
        reconcile(importOf("one") + ";leftBehind=index a;sourceWarning=another default");
        assertThat(condition()).startsWith("Following").endsWith("lack the module: index a. Warning: another default");
        Optional<OriginStatus> following = Optional.ofNullable(status.origin());
        assertThat(SourceOrigin.newlyLeftBehind(following, following)).isEmpty();

        reconcile(cutOverOf("one") + ";leftBehind=index a,index b");
        assertThat(condition()).contains("no write was lost. Left behind", "index a, index b. Remove spec.source");
        assertThat(SourceOrigin.newlyLeftBehind(following, Optional.ofNullable(status.origin()))
                        .orElseThrow()
                        .message())
                .contains(": index b.");

        source = Optional.empty();
        reconcile("");
        assertThat(Optional.ofNullable(status.origin()).orElseThrow().leftBehind())
                .containsExactly("index a", "index b");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void another_source_after_a_cutover_needs_approval_and_is_never_reported_as_imported(boolean hasRecord)
            throws StatusMap.MissingField {
        keepsRecord = hasRecord;
        follow("west");
        reconcile(cutOverFrom("west"));
        assertThat(condition()).startsWith("CutOver: The set was cut over from west:6379: no write was lost");
        OriginStatus origin = Objects.requireNonNull(status.origin());
        assertThat(origin.position()).isEqualTo(hasRecord ? "f0:7" : "");

        source = Optional.of("restored");
        cutover = Optional.of("safe");
        var refusal = (SourcePlan.Withdraw) reconcile(cutOverFrom("west"));

        assertThat(refusal.event().orElseThrow().message()).contains("imported nothing from restored:6379");
        assertThat(condition())
                .startsWith("HoldsData: The set was cut over from west:6379, and does not follow restored:6379")
                .endsWith("replace-data=abc");
        assertThat(status.origin()).isEqualTo(origin);
    }

    @Test
    void a_cutover_that_came_with_the_volumes_gets_no_time() throws StatusMap.MissingField {
        source = Optional.of("west");
        reconcile(cutOverFrom("west"));
        assertThat(status.origin()).returns("west:6379", OriginStatus::from).returns(null, OriginStatus::time);

        follow("north");
        reconcile(cutOverFrom("north"));
        assertThat(status.origin()).returns(Instant.EPOCH, OriginStatus::time);
    }

    @Test
    void a_forced_cutover_names_the_source_of_the_data_and_not_the_one_in_the_spec() throws StatusMap.MissingField {
        keepsRecord = false;
        follow("west");
        source = Optional.of("north");
        reconcile(LINKED_TO + "west");
        assertThat(condition()).startsWith("Connecting");

        reconcile("sourceStage=cut-over;cutoverNote=forced: writes are missing");

        OriginStatus origin = Objects.requireNonNull(status.origin());
        assertThat(origin.from()).isEqualTo("west:6379");
        assertThat(origin.warning()).contains("forced");
    }

    @Test
    void a_set_that_has_yielded_stays_closed_and_names_its_successor_after_a_data_loss() throws StatusMap.MissingField {
        reconcile("sourceStage=yielded;sourceMayFailBack=1;successorName=shop/west");
        assertThat(fence()).isEqualTo(WriteFence.ALWAYS);

        isEmpty = true;
        for (String fields : List.of("sourceStage=yielded", "")) {
            assertThat(reconcile(fields)).isEqualTo(order("CLOSE", "lost", "shop/west"));
            assertThat(condition()).startsWith("Yielded: The set has yielded its writes to shop/west");
        }

        source = Optional.of("west");
        assertThat(reconcile("sourceStage=yielded;successorName=shop/west")).isEqualTo(new SourcePlan.Idle());
        assertThat(condition()).endsWith("replace-data=abc");
        reconcile("sourceStage=awaiting");
        source = Optional.empty();
        assertThat(reconcile("sourceStage=awaiting")).isEqualTo(new SourcePlan.Idle());
        assertThat(condition()).startsWith("Yielded");
    }

    @Test
    void a_yield_is_remembered_only_once_it_is_committed() throws StatusMap.MissingField {
        reconcile("sourceStage=yielded;sourceMayFailBack=1;successorName=shop/west;sourceSettled=0");

        assertThat(fence()).isEqualTo(WriteFence.NONE);
        assertThat(reconcile("")).isEqualTo(new SourcePlan.Idle());
        assertThat(status.source()).isNull();
    }

    @Test
    void a_primary_that_loses_its_data_during_a_yield_imports_nothing_by_itself() throws StatusMap.MissingField {
        follow("west");
        reconcile(cutOverFrom("west"));
        reconcile("sourceStage=yielded;sourceMayFailBack=1;sourceSettled=0");
        isEmpty = true;

        assertThat(reconcile("")).isEqualTo(new SourcePlan.Idle());
        assertThat(condition()).startsWith("HoldsData");
    }

    @Test
    void a_primary_that_gets_its_source_during_a_yield_imports_nothing_by_itself() throws StatusMap.MissingField {
        reconcile("sourceStage=yielded;sourceMayFailBack=1;sourceSettled=0");
        source = Optional.of("west");
        reconcile("sourceStage=yielded;sourceMayFailBack=1;sourceSettled=0");
        isEmpty = true;

        assertThat(reconcile("")).isEqualTo(new SourcePlan.Idle());
    }

    @Test
    void a_primary_that_loses_its_master_during_a_yield_does_not_become_a_standby() throws StatusMap.MissingField {
        reconcile("sourceStage=yielded;sourceMayFailBack=1;sourceSettled=0");
        var desired = new DesiredSource(Optional.empty(), Optional.empty(), Optional.empty());

        assertThat(SourceStatusReport.withoutMaster(desired, SourceMemory.of(status)))
                .isEmpty();
    }

    @Test
    void a_reopened_set_ends_its_stage_only_after_the_status_has_lifted_the_fence() throws StatusMap.MissingField {
        reconcile("sourceStage=yielded;successorName=shop/west");

        assertThat(reconcile("sourceStage=cut-over;cutoverDone=forced")).isEqualTo(new SourcePlan.Idle());
        assertThat(condition()).contains("had yielded to shop/west, and was reopened by force");
        assertThat(fence()).isEqualTo(WriteFence.NONE);
        assertThat(reconcile("sourceStage=cut-over;cutoverDone=forced")).isEqualTo(order("END"));
        reconcile("");
        assertThat(status.source()).isNull();
    }

    @Test
    void an_older_release_is_closed_while_it_is_empty_and_reported_once_it_has_taken_writes()
            throws StatusMap.MissingField {
        keepsRecord = false;
        reconcile("sourceStage=yielded;sourceMayFailBack=1");
        isEmpty = true;
        assertThat(reconcile("")).isEqualTo(order("BEGIN"));
        assertThat(reconcile("sourceStage=awaiting")).isEqualTo(new SourcePlan.Idle());
        assertThat(condition()).startsWith("Yielded");

        isEmpty = false;
        assertThat(reconcile("")).isEqualTo(new SourcePlan.Idle());
        assertThat(condition()).startsWith("Diverged").contains("accepts writes beside another set");

        cutover = Optional.of("force:abc");
        assertThat(reconcile("")).isEqualTo(new SourcePlan.Withdraw(DesiredSource.CUTOVER, Optional.empty()));
        assertThat(status.source()).isNull();
    }

    @Test
    void a_standby_that_lost_its_data_stays_closed_and_starts_over_only_if_it_is_empty() throws StatusMap.MissingField {
        follow("east");
        assertThat(fence()).isEqualTo(WriteFence.ALWAYS);
        assertThat(reconcile("sourceStage=yielded")).isEqualTo(new SourcePlan.Idle());
        assertThat(condition()).startsWith("Diverged");

        isEmpty = true;
        assertThat(reconcile("sourceStage=yielded")).isEqualTo(order("REPLACE", "abc"));
        assertThat(condition()).startsWith("Connecting");

        source = Optional.empty();
        assertThat(reconcile("sourceStage=awaiting")).isEqualTo(new SourcePlan.Idle());
        assertThat(condition()).startsWith("Detached");
    }

    @Test
    void a_requested_cutover_is_not_undone_by_a_failover() throws StatusMap.MissingField {
        follow("east");
        cutover = Optional.of("safe");

        assertThat(fence()).isEqualTo(WriteFence.AFTER_DATA_LOSS);
    }

    @Test
    void a_standby_that_restarts_with_its_previous_cutover_is_closed_and_completes_no_request()
            throws StatusMap.MissingField {
        importAndCutOver("one");
        reconcile(importOf("two"));
        cutover = Optional.of("safe");

        assertThat(reconcile(cutOverOf("one"))).isEqualTo(order("CLOSE", "-", "-"));

        assertThat(condition()).startsWith("Diverged");
        assertThat(status.origin()).returns(OriginKind.IMPORT, OriginStatus::kind);
        assertThat(((SourcePlan.Withdraw) reconcile("sourceStage=yielded")).event())
                .isPresent();
    }

    @Test
    void a_request_fails_if_a_restart_undoes_the_import_before_its_first_full_sync() throws StatusMap.MissingField {
        importAndCutOver("one");
        OriginStatus origin = status.origin();
        reconcile("sourceStage=awaiting");
        cutover = Optional.of("safe");

        for (int attempt = 0; attempt < 2; attempt++) {
            assertThat(reconcile(cutOverOf("one"))).isEqualTo(order("END"));
            assertThat(condition()).startsWith("Connecting");
        }

        assertThat(((SourcePlan.Withdraw) reconcile("")).event()).isPresent();
        assertThat(condition()).startsWith("HoldsData");
        assertThat(status.origin()).isEqualTo(origin);
    }

    @Test
    void the_record_of_a_forced_reopening_completes_no_later_request() throws StatusMap.MissingField {
        String reopened = "sourceStage=cut-over;cutoverDone=forced;importId=one";
        reconcile("sourceStage=yielded;successorName=shop/west");
        reconcile(reopened);
        source = Optional.of("west");
        reconcile(importOf("two"));
        cutover = Optional.of("safe");

        assertThat(reconcile(reopened)).isEqualTo(order("CLOSE", "-", "-"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"two", "one"})
    void the_cutover_of_the_import_that_the_set_was_last_seen_to_run_completes(String importId)
            throws StatusMap.MissingField {
        importAndCutOver("one");
        reconcile(importOf(importId));
        cutover = Optional.of("safe");

        assertThat(reconcile(cutOverOf(importId)))
                .isEqualTo(new SourcePlan.Withdraw(DesiredSource.CUTOVER, Optional.empty()));
        assertThat(condition()).startsWith("CutOver");
    }

    @Test
    void a_cutover_keeps_its_time_if_a_restart_undoes_the_end_of_its_stage() throws StatusMap.MissingField {
        importAndCutOver("one");
        source = Optional.empty();
        reconcile("");

        assertThat(reconcile(cutOverOf("one"))).isEqualTo(order("END"));

        assertThat(status.source()).isNull();
        assertThat(status.origin()).returns(Instant.EPOCH, OriginStatus::time);
    }

    @Test
    void an_operator_that_is_behind_does_not_overwrite_a_completed_cutover() throws StatusMap.MissingField {
        follow("west");
        SourceMemory read = SourceMemory.of(status);
        var pending = new SourceStatusReport(SourceState.CUTTING_OVER, "It waits", OptionalLong.empty(), "abc");
        var lateWrite = SourceSync.describe(Optional.of(pending), read, read, Instant.EPOCH, 1);

        reconcile(cutOverOf("one"));

        assertThat(lateWrite.apply(status)).isEqualTo(status);
    }

    @Test
    void a_set_is_not_linked_to_a_source_that_a_cutover_has_closed() throws StatusMap.MissingField {
        follow("east");

        reconcile(LINKED_TO + "east;sourceClosed=other;sourceClosedBy=shop/west");
        assertThat(condition()).startsWith("SourceClosed").contains("east:6379 has yielded to shop/west");
        assertThat(status.holds(ConditionType.SOURCE_LINKED)).isFalse();

        reconcile(LINKED_TO + "east;sourceClosed=own");
        assertThat(condition()).startsWith("SourceClosed").contains("Request the cut-over again");
    }

    @Test
    void a_diverged_set_gives_both_key_counts_and_offers_to_erase_its_data_last() throws StatusMap.MissingField {
        follow("east");

        reconcile(LINKED_TO + "east;sourceLink=diverged;sourceError=it restarted;heldKeys=1001;sourceKeys=0");
        assertThat(condition())
                .containsSubsequence(
                        "1001 keys, and the source has 0 keys", "last copy", "force:abc", "erase its 1001 keys")
                .endsWith("replace-data=abc");

        reconcile(LINKED_TO + "east;sourceLink=diverged;heldKeys=1001;sourceKeys=12345");
        assertThat(condition()).contains("about 12000 keys");

        reconcile(LINKED_TO + "east;sourceLink=diverged;sourceClosed=other;sourceClosedBy=shop/west");
        assertThat(condition()).containsSubsequence("yielded to shop/west", "Only if no other set", "replace-data");
    }
}
