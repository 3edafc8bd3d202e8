package io.redisreplicaset.operator.clusterimport;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.ClusterSourceStatus;
import io.redisreplicaset.operator.api.ClusterSourceStatus.Master;
import io.redisreplicaset.operator.api.SourceState;
import io.redisreplicaset.operator.clusterimport.SourceSurvey.Kind;
import io.redisreplicaset.operator.sharding.SlotLayout;
import io.redisreplicaset.operator.sharding.SlotRanges;
import io.redisreplicaset.operator.source.DesiredSource;
import io.redisreplicaset.operator.source.SourceSpecs;
import io.redisreplicaset.operator.topology.model.SourceOutlook;
import io.redisreplicaset.operator.topology.model.SourceOutlook.Closure;
import io.redisreplicaset.operator.topology.model.SourceRecord;
import io.redisreplicaset.operator.topology.model.SourceReport;
import io.redisreplicaset.operator.topology.model.SourceReport.Cutover;
import io.redisreplicaset.operator.topology.model.SourceReport.Link;
import io.redisreplicaset.operator.topology.model.SourceReport.Stage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class ImportPlannerTest extends ImportPlannerFixture {
    private static final List<String> SAFE = List.of("CUTOVER", "safe");
    private static final ImportShard WITHOUT_IMPORT = new ImportShard(SourceReport.NONE, false, NO_SLOTS, false);

    private static ImportShard cutOver(boolean isSettled) {
        var report = new SourceReport(
                Stage.CUT_OVER,
                isSettled,
                "",
                Link.NONE,
                "",
                0,
                Cutover.NONE,
                "",
                "",
                "done",
                false,
                SourceRecord.NONE,
                SourceOutlook.NONE);
        return new ImportShard(report, false, NO_SLOTS, false);
    }

    private void assertNoCutoverBegins(SourceState state, String message) {
        request("safe");
        ImportPlan plan = after(Kind.CHECK);
        assertThat(plan.state()).isEqualTo(state);
        assertThat(plan.message()).contains(message);
        assertThat(plan.survey()).contains(Kind.READ);
        assertThat(plan.mayAssign()).isFalse();
        assertThat(stored.cutover()).isEmpty();
    }

    @Test
    void source_masters_are_assigned_to_shards_in_slot_order() {
        assertThat(stored.masters()).containsExactly(new Master("a", "a", 6379, LOW), new Master("b", "b", 6379, HIGH));
    }

    @Test
    void no_shard_serves_until_all_source_nodes_block_writes_and_all_shards_commit_the_cutover() {
        beginSafely();
        assertThat(after(Kind.CHECK).orders()).isEmpty();
        failures = List.of("c is down");
        assertThat(after(Kind.CLOSE).orders()).isEmpty();
        assertThat(after(Kind.CLOSE).message()).contains("may refuse writes already", "c is down");
        failures = List.of();
        unsavedNodes = 2;
        assertThat(after(Kind.CLOSE).orders()).isEqualTo(Map.of(0, SAFE, 1, SAFE));

        shards.putAll(Map.of(0, cutOver(true), 1, cutOver(false)));
        assertThat(after(Kind.CLOSE).mayAssign()).isFalse();
        shards.put(1, cutOver(true));
        assertThat(after(Kind.CLOSE).mayAssign()).isTrue();
        assertThat(after(Kind.CLOSE).withdrawal()).isEmpty();

        slots = ImportView.Slots.SERVED;
        assertThat(after(Kind.CLOSE).withdrawal().orElseThrow().event()).isEmpty();
        ImportPlan afterRestart = step(Optional.empty());
        assertThat(afterRestart.message()).contains("no write was lost", "CONFIG REWRITE failed on 2");
        assertThat(afterRestart.survey()).isEmpty();
        assertThat(stored.masters()).isEmpty();
    }

    @Test
    void a_restarted_operator_blocks_writes_on_the_source_again_before_it_continues() {
        beginSafely();
        shards.put(0, cutOver(true));
        assertThat(step(Optional.empty()).orders()).isEmpty();
        assertThat(step(Optional.empty()).survey()).contains(Kind.CLOSE);
        assertThat(after(Kind.CLOSE).orders()).isEqualTo(Map.of(1, SAFE));
    }

    @Test
    void after_a_source_failover_during_cutover_the_shard_must_first_follow_the_new_master() {
        beginSafely();
        nodes = List.of(node("a", "-", 1), B, node("c", LOW, 3));
        assertThat(after(Kind.CLOSE).orders()).isEmpty();
        shards.put(0, following("c"));
        assertThat(after(Kind.CLOSE).orders()).containsOnlyKeys(0, 1);
    }

    @Test
    void of_two_source_masters_with_the_same_slots_the_one_with_the_higher_epoch_is_followed() {
        nodes = List.of(A, B, node("c", LOW, 3));
        assertNoCutoverBegins(SourceState.FAILING, "claim the same slots");
        assertThat(stored.masters()).extracting(Master::host).containsExactly("c", "b");
    }

    @Test
    void an_unreachable_source_master_stays_assigned_to_its_shard() {
        nodes = List.of(B);
        failures = List.of("a is down");
        assertNoCutoverBegins(SourceState.FAILING, "7901 slots of the source have no reachable master: a is down");
        assertThat(stored.masters()).hasSize(2);
    }

    @Test
    void resharding_the_source_blocks_the_cutover_until_its_original_slot_layout_is_restored() {
        nodes = List.of(B, new SourceNode("a", A.route(), "", true, 1, A.slots(), true));
        assertNoCutoverBegins(SourceState.FAILING, "A slot is migrating on a:6379");
        nodes = List.of(node("a", "0-8000", 3), node("b", "8001-16383", 2));
        assertNoCutoverBegins(SourceState.DIVERGED, "The slots of a:6379 have changed");
        nodes = List.of(A, B);
        beginSafely();
    }

    @Test
    void the_source_stays_writable_while_any_shard_could_not_finish_the_cutover() {
        shards.put(1, shard("b", Link.SYNC, 0, Cutover.NONE));
        assertNoCutoverBegins(SourceState.COPYING, "orders-s1");
        shards.put(1, shard("b", Link.UP, 5, Cutover.NONE));
        assertNoCutoverBegins(SourceState.CUTTING_OVER, "catch up");
        shards.put(1, new ImportShard(following("b").report(), false, NO_SLOTS, true));
        assertNoCutoverBegins(SourceState.CUTTING_OVER, "save the imported data");
        shards.put(1, new ImportShard(following("b").report(), false, SlotRanges.parse("5"), false));
        assertNoCutoverBegins(SourceState.FAILING, "keys in slots that it does not own");
        shards.remove(1);
        assertNoCutoverBegins(SourceState.CONNECTING, "orders-s1 has no master");
    }

    @Test
    void a_source_replica_whose_writes_cannot_be_blocked_fails_a_safe_cutover_but_not_an_unfenced_one() {
        failures = List.of("c is down");
        request("safe");
        assertThat(refusal(after(Kind.CHECK))).contains("c is down", "CLUSTER FORGET");
        request("unfenced");
        assertThat(after(Kind.READ).survey()).contains(Kind.REREAD);
        assertThat(after(Kind.READ).orders()).isEmpty();
        assertThat(after(Kind.REREAD).orders()).containsEntry(0, List.of("CUTOVER", "unfenced"));
    }

    @Test
    void a_shard_that_cut_over_in_a_cancelled_attempt_must_sync_again() {
        beginSafely();
        shards.putAll(Map.of(0, cutOver(true), 1, shard("b", Link.UP, 0, Cutover.FENCING)));
        annotations.clear();
        assertThat(after(Kind.CLOSE).orders()).isEqualTo(Map.of(1, List.of("CUTOVER", "cancel")));
        shards.put(1, following("b"));
        assertNoCutoverBegins(SourceState.DIVERGED, "replace-data=" + stored.dataName());

        annotations.put(DesiredSource.REPLACE_DATA, "guessed");
        assertThat(refusal(after(Kind.READ))).contains("got 'guessed'");
        annotations.put(DesiredSource.REPLACE_DATA, String.valueOf(stored.dataName()));
        assertThat(after(Kind.READ).orders()).isEqualTo(Map.of(0, List.of("REPLACE", "done")));
    }

    @Test
    void a_partly_completed_unfenced_cutover_cannot_be_changed_to_a_safe_one() {
        request("unfenced");
        after(Kind.READ);
        shards.put(0, cutOver(true));
        request("safe");
        after(Kind.REREAD);
        assertNoCutoverBegins(SourceState.DIVERGED, "orders-s0 stopped following");
    }

    @Test
    void without_spec_source_only_a_forced_cutover_that_names_the_imported_data_succeeds() {
        spec = null;
        assertNoCutoverBegins(SourceState.DETACHED, "cutover=force:" + stored.dataName());
        request("force:guessed");
        assertThat(refusal(step(Optional.empty()))).contains("got 'force:guessed'");
        request("force:" + stored.dataName());
        step(Optional.empty());
        shards.put(0, cutOver(true));
        assertThat(step(Optional.empty()).orders()).isEqualTo(Map.of(1, List.of("FORCE", "of-b")));
        shards.put(0, WITHOUT_IMPORT);
        assertThat(step(Optional.empty()).mayAssign()).isFalse();
        shards.put(1, WITHOUT_IMPORT);
        assertThat(step(Optional.empty()).mayAssign()).isTrue();
    }

    @Test
    void a_safe_cutover_interrupted_by_removing_spec_source_can_be_finished_by_force() {
        beginSafely();
        spec = null;
        shards.putAll(Map.of(0, WITHOUT_IMPORT, 1, cutOver(true)));
        assertThat(step(Optional.empty()).mayAssign()).isFalse();
        request("force:" + stored.dataName());
        assertThat(step(Optional.empty()).withdrawal()).isEmpty();
        assertThat(step(Optional.empty()).mayAssign()).isTrue();
    }

    private ImportPlan finishSafely() {
        beginSafely();
        shards.putAll(Map.of(0, cutOver(true), 1, cutOver(true)));
        slots = ImportView.Slots.SERVED;
        return after(Kind.CLOSE);
    }

    private void nameSource(String host) {
        spec = SourceSpecs.plain(host, 6379);
    }

    private static ImportShard with(ImportShard shard, Stage stage, String successor, SourceOutlook outlook) {
        return with(shard, stage, new SourceRecord(true, "", "", "", "", successor), outlook);
    }

    private static ImportShard leaving(ImportShard shard, String... entries) {
        var record = new SourceRecord(true, "", "", "", "", "", List.of(entries));
        return with(shard, shard.report().stage(), record, SourceOutlook.NONE);
    }

    @Test
    void the_status_and_the_cutover_name_what_any_shard_leaves_behind() {
        shards.put(0, leaving(following("a"), "index x"));
        shards.put(1, leaving(following("b"), "index x", "index y"));
        after(Kind.READ);
        assertThat(after(Kind.READ).message()).endsWith("lack the module: index x, index y");

        annotations.put(DesiredSource.CUTOVER, DesiredSource.UNFENCED);
        after(Kind.READ);
        shards.put(0, leaving(cutOver(true), "index x", "index z"));
        shards.put(1, leaving(cutOver(true), "index x", "index y"));
        slots = ImportView.Slots.SERVED;

        assertThat(after(Kind.READ).message()).contains("was cut over", "index x, index z, index y. Remove");
    }

    private static ImportShard with(ImportShard shard, Stage stage, SourceRecord record, SourceOutlook outlook) {
        SourceReport old = shard.report();
        var report = new SourceReport(
                stage,
                true,
                old.token(),
                old.link(),
                "",
                0,
                Cutover.NONE,
                "",
                "",
                old.dataName(),
                false,
                record,
                outlook);
        return new ImportShard(report, false, NO_SLOTS, false);
    }

    @Test
    void another_source_after_a_cutover_is_refused_by_name() {
        assertThat(finishSafely().message()).startsWith("The set was cut over from c:6379: no write was lost");

        nameSource("other");
        ImportPlan plan = step(Optional.empty());

        assertThat(plan.state()).isEqualTo(SourceState.HOLDS_DATA);
        assertThat(plan.message())
                .contains("from c:6379", "does not follow other:6379")
                .doesNotContain("no write was");
        assertThat(refusal(plan)).contains("follows no source");
    }

    @Test
    void the_origin_names_no_address_that_has_never_answered() {
        nameSource("unreachable");
        isNamedNodeUp = false;

        assertThat(finishSafely().origin().orElseThrow().from()).isEqualTo("c:6379");
    }

    @Test
    void a_source_that_has_yielded_to_another_set_is_reported_and_allows_no_cutover() {
        var closed = new SourceOutlook(Closure.OTHER, "shop/west", OptionalLong.empty(), OptionalLong.empty(), "");
        shards.put(1, with(following("b"), Stage.FOLLOWING, "", closed));
        assertThat(after(Kind.READ).state()).isEqualTo(SourceState.SOURCE_CLOSED);

        request("unfenced");
        assertThat(refusal(after(Kind.READ))).contains("already yielded to shop/west");
    }

    @Test
    void a_cutover_fails_if_another_set_closes_the_source_after_the_check() {
        beginSafely();
        var closed = new SourceOutlook(Closure.OTHER, "shop/west", OptionalLong.empty(), OptionalLong.empty(), "");
        shards.put(0, with(following("a"), Stage.FOLLOWING, "", closed));
        failures = List.of("a has already yielded");

        ImportPlan plan = after(Kind.CLOSE);

        assertThat(refusal(plan)).contains("already yielded to shop/west");
        assertThat(plan.state()).isEqualTo(SourceState.SOURCE_CLOSED);
        assertThat(plan.message()).endsWith("Import that set into a new sharded set");
        assertThat(plan.survey()).contains(Kind.READ);
        assertThat(stored.cutover()).isEmpty();
    }

    @Test
    void the_origin_names_no_cluster_with_the_same_node_ids_from_which_the_shards_have_diverged() {
        nameSource("twin");
        shards.put(0, shard("a", Link.DIVERGED, 0, Cutover.NONE));

        assertThat(after(Kind.READ).state()).isEqualTo(SourceState.DIVERGED);
        assertThat(origin.orElseThrow().from()).isEqualTo("c:6379");
    }

    @Test
    void the_origin_names_a_source_that_has_delivered_its_data_although_it_allows_no_safe_cutover() {
        origin = Optional.empty();
        shards.put(1, new ImportShard(following("b").report(), false, SlotRanges.parse("5"), false));

        assertThat(after(Kind.READ).state()).isEqualTo(SourceState.FAILING);
        assertThat(origin.orElseThrow().from()).isEqualTo("c:6379");
    }

    @Test
    void a_set_that_is_reopened_by_force_does_not_report_its_earlier_cutover() {
        finishSafely();
        annotations.clear();
        shards.replaceAll((_, shard) -> with(shard, Stage.YIELDED, "shop/east", SourceOutlook.NONE));
        step(Optional.empty());
        request("force:" + stored.dataName());
        shards.replaceAll((_, _) -> cutOver(true));
        step(Optional.empty());
        annotations.clear();

        ImportPlan plan = step(Optional.empty());

        assertThat(plan.state()).isEqualTo(SourceState.HOLDS_DATA);
        assertThat(plan.message()).doesNotContain("no write was lost");
    }

    @Test
    void the_source_stays_open_if_a_shard_could_not_commit_the_cutover() {
        var outlook = new SourceOutlook(Closure.NONE, "", OptionalLong.empty(), OptionalLong.empty(), "no quorum");
        shards.put(1, with(following("b"), Stage.FOLLOWING, "", outlook));
        request("safe");

        assertThat(refusal(after(Kind.CHECK))).contains("orders-s1 could not commit it: no quorum");
        assertThat(stored.cutover()).isEmpty();
    }

    @Test
    void a_shard_that_was_closed_after_a_data_loss_does_not_end_the_import() {
        shards.put(1, with(WITHOUT_IMPORT, Stage.YIELDED, "", SourceOutlook.NONE));

        assertNoCutoverBegins(SourceState.CONNECTING, "orders-s1 is connecting");
        assertThat(stored.masters()).hasSize(2);
    }

    @Test
    void a_set_that_has_yielded_gives_no_slots_to_new_shards_until_it_is_reopened() {
        finishSafely();
        annotations.clear();
        shards.replaceAll((_, shard) -> with(shard, Stage.YIELDED, "shop/west", SourceOutlook.NONE));
        step(Optional.empty());

        shards.replaceAll((_, _) -> WITHOUT_IMPORT);
        ImportPlan plan = step(Optional.empty());
        assertThat(plan.state()).isEqualTo(SourceState.YIELDED);
        assertThat(stored.successor()).isEqualTo("shop/west");
        assertThat(plan.mayAssign()).isFalse();

        request("force:" + stored.dataName());
        assertThat(step(Optional.empty()).mayAssign()).isTrue();
        assertThat(stored.state()).isEqualTo(SourceState.CUT_OVER);
    }

    @Test
    void no_import_starts_in_a_set_that_may_already_own_slots() {
        stored = ClusterSourceStatus.EMPTY;
        shards.remove(0);
        assertThat(after(Kind.READ).status().masters()).isEmpty();
        slots = ImportView.Slots.ASSIGNED;
        assertThat(after(Kind.READ).state()).isEqualTo(SourceState.HOLDS_DATA);
        assertThat(after(Kind.READ).mayAssign()).isTrue();
    }

    @Test
    void a_source_with_too_many_masters_is_refused() {
        stored = ClusterSourceStatus.EMPTY;
        SlotLayout layout = SlotLayout.even(65);
        nodes = IntStream.range(0, 65)
                .mapToObj(index -> node("m" + index, layout.slotsOf(index).toString(), index))
                .toList();
        assertNoCutoverBegins(SourceState.FAILING, "65 masters");
        assertThat(stored.masters()).isEmpty();
    }
}
