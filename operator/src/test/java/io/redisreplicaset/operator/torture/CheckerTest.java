package io.redisreplicaset.operator.torture;

import static io.redisreplicaset.operator.torture.HistoryBuilder.counter;
import static io.redisreplicaset.operator.torture.HistoryBuilder.elements;
import static io.redisreplicaset.operator.torture.HistoryBuilder.list;
import static io.redisreplicaset.operator.torture.HistoryBuilder.queue;
import static io.redisreplicaset.operator.torture.HistoryBuilder.register;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.torture.Content.Element;
import io.redisreplicaset.operator.torture.Operation.Verb;
import io.redisreplicaset.operator.torture.Violation.Kind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.assertj.core.api.AbstractListAssert;
import org.assertj.core.api.ObjectAssert;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Feeds the checker a history for each kind of violation, to prove that it can fail.
final class CheckerTest {
    private final HistoryBuilder history = new HistoryBuilder();

    // ------------------------------------------------------------------ single elements

    @Test
    void acknowledged_writes_that_are_present_are_no_violation() {
        history.ok(Verb.ADD, 1, 0).ok(Verb.ADD, 2, 0).ok(Verb.REMOVE, 2, 1);

        assertThat(history.checkedAgainst(elements(1L))).isEmpty();
    }

    @Test
    void a_partly_applied_script_is_reported_in_every_durability_mode() {
        Content torn = new Content(Map.of(), Map.of(), Map.of(), Map.of(), Map.of(BusyClients.UNFINISHED_SCRIPTS, 1L));

        assertKinds(history.checkedAgainst(torn)).containsExactly(Kind.TORN);
        assertKinds(history.checkedAgainstAsync(torn)).containsExactly(Kind.TORN);
    }

    @Test
    void a_missing_acknowledged_element_is_reported_as_lost() {
        history.ok(Verb.ADD, 1, 0).ok(Verb.ADD, 2, 0);

        assertKinds(history.checkedAgainst(elements(1L))).containsExactly(Kind.LOST);
    }

    @Test
    void a_write_with_an_unknown_outcome_may_be_present_or_absent() {
        history.unknown(Verb.ADD, 1, 0).unknown(Verb.ADD, 2, 0);

        assertThat(history.checkedAgainst(elements(1L))).isEmpty();
    }

    @Test
    void a_rejected_element_that_is_present_is_reported_as_resurrected() {
        history.refused(Verb.ADD, 1, 0);

        assertKinds(history.checkedAgainst(elements(1L))).containsExactly(Kind.RESURRECTED);
    }

    @Test
    void a_removed_element_that_is_present_is_reported_as_resurrected() {
        history.ok(Verb.ADD, 1, 0).ok(Verb.REMOVE, 1, 1);

        assertKinds(history.checkedAgainst(elements(1L))).containsExactly(Kind.RESURRECTED);
    }

    @Test
    void an_element_missing_before_its_removal_is_reported_as_lost() {
        history.ok(Verb.ADD, 1, 0).ok(Verb.REMOVE, 1, 0);

        assertKinds(history.checkedAgainst(elements())).containsExactly(Kind.LOST);
    }

    @Test
    void an_element_missing_after_a_rejected_removal_is_reported_as_lost() {
        history.ok(Verb.ADD, 1, 0).refused(Verb.REMOVE, 1, 0);

        assertKinds(history.checkedAgainst(elements())).containsExactly(Kind.LOST);
    }

    // ------------------------------------------------------------------ elements of sets, sorted sets and hashes

    @ParameterizedTest
    @EnumSource(ElementContainer.class)
    void lost_and_resurrected_elements_are_detected_in_every_data_type(ElementContainer home) {
        history.in(home)
                .ok(Verb.ADD, 1, 0)
                .ok(Verb.ADD, 2, 0)
                .ok(Verb.ADD, 3, 0)
                .ok(Verb.REMOVE, 3, 1)
                .refused(Verb.ADD, 4, 0);

        assertThat(history.checkedAgainst(elements(home, Element.of(1), Element.of(2))))
                .isEmpty();
        assertKinds(history.checkedAgainst(elements(home, Element.of(2)))).containsExactly(Kind.LOST);
        assertKinds(history.checkedAgainst(elements(home, Element.of(1), Element.of(2), Element.of(3))))
                .containsExactly(Kind.RESURRECTED);
        assertKinds(history.checkedAgainst(elements(home, Element.of(1), Element.of(2), Element.of(4))))
                .containsExactly(Kind.RESURRECTED);
    }

    @Test
    void an_element_that_was_never_added_is_reported_as_resurrected() {
        assertKinds(history.checkedAgainst(elements(ElementContainer.SET, Element.of(5))))
                .containsExactly(Kind.RESURRECTED);
    }

    @Test
    void a_hash_field_with_the_wrong_value_is_reported_as_lost() {
        history.in(ElementContainer.HASH).ok(Verb.ADD, 1, 0).ok(Verb.ADD, 2, 0);

        assertKinds(history.checkedAgainst(elements(ElementContainer.HASH, Element.of(1), new Element(2, 1))))
                .containsExactly(Kind.LOST);
    }

    @Test
    void a_sorted_set_member_out_of_score_order_is_reported_as_reordered() {
        history.in(ElementContainer.SORTED_SET).ok(Verb.ADD, 1, 0).ok(Verb.ADD, 2, 0);

        assertKinds(history.checkedAgainst(elements(ElementContainer.SORTED_SET, Element.of(2), Element.of(1))))
                .containsExactly(Kind.REORDERED);
    }

    // ------------------------------------------------------------------ queues

    @Test
    void a_queue_popped_in_order_is_no_violation() {
        history.ok(Verb.PUSH, 1, 1)
                .ok(Verb.PUSH, 2, 2)
                .ok(Verb.POP, 0, 1)
                .ok(Verb.PUSH, 3, 2)
                .ok(Verb.POP, 0, 2)
                .refused(Verb.POP, 0, 0);

        assertThat(history.checkedAgainst(queue(3L))).isEmpty();
    }

    @Test
    void a_pushed_element_that_is_missing_without_a_pop_is_reported_as_lost() {
        history.ok(Verb.PUSH, 1, 1).ok(Verb.PUSH, 2, 2).ok(Verb.POP, 0, 1);

        assertKinds(history.checkedAgainst(queue())).containsExactly(Kind.LOST);
    }

    @Test
    void an_unanswered_pop_allows_at_most_one_element_to_be_missing() {
        history.ok(Verb.PUSH, 1, 1).ok(Verb.PUSH, 2, 2).unknown(Verb.POP, 0, 0);

        assertThat(history.checkedAgainst(queue(2L))).isEmpty();
        assertThat(history.checkedAgainst(queue(1L, 2L))).isEmpty();
        assertThat(history.checkedAgainst(queue())).singleElement().satisfies(lost -> {
            assertThat(lost.kind()).isEqualTo(Kind.LOST);
            assertThat(lost.operation().orElseThrow().element()).isEqualTo(2);
        });
    }

    @Test
    void an_element_missing_behind_the_queue_head_is_reported_as_lost_despite_an_unanswered_pop() {
        history.ok(Verb.PUSH, 1, 1).ok(Verb.PUSH, 2, 2).unknown(Verb.POP, 0, 0);

        assertKinds(history.checkedAgainst(queue(1L))).containsExactly(Kind.LOST);
    }

    @Test
    void an_element_skipped_by_a_pop_is_reported_as_lost_despite_a_later_unanswered_pop() {
        history.ok(Verb.PUSH, 1, 1).ok(Verb.PUSH, 2, 2).ok(Verb.POP, 0, 2).unknown(Verb.POP, 0, 0);

        assertKinds(history.checkedAgainst(queue())).containsExactly(Kind.LOST);
    }

    @Test
    void a_popped_element_that_is_still_present_is_reported_as_resurrected() {
        history.ok(Verb.PUSH, 1, 1).ok(Verb.POP, 0, 1);

        assertKinds(history.checkedAgainst(queue(1L))).containsExactly(Kind.RESURRECTED);
    }

    @Test
    void an_element_popped_twice_is_reported_as_resurrected() {
        history.ok(Verb.PUSH, 1, 1).ok(Verb.POP, 0, 1).ok(Verb.POP, 0, 1);

        assertKinds(history.checkedAgainst(queue())).containsExactly(Kind.RESURRECTED);
    }

    @Test
    void a_rejected_push_that_is_later_popped_is_reported_as_resurrected() {
        history.refused(Verb.PUSH, 1, 0).ok(Verb.POP, 0, 1);

        assertKinds(history.checkedAgainst(queue())).containsExactly(Kind.RESURRECTED);
    }

    @Test
    void a_duplicate_queue_element_is_reported_as_doubled() {
        history.ok(Verb.PUSH, 1, 1);

        assertKinds(history.checkedAgainst(queue(1L, 1L))).containsExactly(Kind.DOUBLED);
    }

    @Test
    void elements_popped_out_of_order_are_reported_as_reordered() {
        history.ok(Verb.PUSH, 1, 1).ok(Verb.PUSH, 2, 2).ok(Verb.POP, 0, 2).ok(Verb.POP, 0, 1);

        assertKinds(history.checkedAgainst(queue())).containsExactly(Kind.REORDERED);
    }

    @Test
    void an_element_skipped_by_a_pop_is_reported_as_reordered() {
        history.ok(Verb.PUSH, 1, 1).ok(Verb.PUSH, 2, 2).ok(Verb.POP, 0, 2);

        assertKinds(history.checkedAgainst(queue(1L))).containsExactly(Kind.REORDERED);
    }

    @Test
    void a_queue_that_is_not_in_push_order_is_reported_as_reordered() {
        history.ok(Verb.PUSH, 1, 1).ok(Verb.PUSH, 2, 2);

        assertKinds(history.checkedAgainst(queue(2L, 1L))).containsExactly(Kind.REORDERED);
    }

    @Test
    void in_async_mode_a_resurrected_queue_element_is_not_also_reported_as_reordered() {
        history.ok(Verb.PUSH, 1, 1).ok(Verb.PUSH, 2, 2).unknown(Verb.POP, 0, 0).ok(Verb.POP, 0, 2);

        assertKinds(history.checkedAgainst(queue(1L, 2L))).containsExactly(Kind.RESURRECTED, Kind.REORDERED);
        assertKinds(history.checkedAgainstAsync(queue(1L, 2L))).containsExactly(Kind.RESURRECTED);
    }

    // ------------------------------------------------------------------ lists that only grow

    @Test
    void a_list_in_the_order_of_its_replies_is_no_violation() {
        history.ok(Verb.APPEND, 1, 1)
                .unknown(Verb.APPEND, 2, 0)
                .ok(Verb.APPEND, 3, 3)
                .okAtTheSameTime(Verb.APPEND, 4, 4);

        assertThat(history.checkedAgainst(list(1L, 2L, 3L, 4L))).isEmpty();
    }

    @Test
    void a_missing_acknowledged_append_is_reported_as_lost() {
        history.ok(Verb.APPEND, 1, 1).ok(Verb.APPEND, 2, 2);

        assertKinds(history.checkedAgainst(list(1L))).containsExactly(Kind.LOST);
    }

    @Test
    void an_append_at_another_index_than_its_reply_gave_is_reported_as_reordered() {
        history.ok(Verb.APPEND, 1, 1).okAtTheSameTime(Verb.APPEND, 2, 2);

        assertKinds(history.checkedAgainst(list(2L, 1L))).containsOnly(Kind.REORDERED);
    }

    @Test
    void an_append_placed_before_an_earlier_acknowledged_one_is_reported_as_reordered() {
        history.ok(Verb.APPEND, 1, 2).unknown(Verb.APPEND, 2, 0);

        assertKinds(history.checkedAgainst(list(2L, 1L))).containsExactly(Kind.REORDERED);
    }

    @Test
    void a_duplicate_append_is_reported_as_doubled() {
        history.ok(Verb.APPEND, 1, 1);

        assertKinds(history.checkedAgainst(list(1L, 1L))).containsExactly(Kind.DOUBLED);
    }

    @Test
    void a_rejected_append_that_is_present_is_reported_as_resurrected() {
        history.refused(Verb.APPEND, 1, 0);

        assertKinds(history.checkedAgainst(list(1L))).containsExactly(Kind.RESURRECTED);
    }

    // ------------------------------------------------------------------ registers

    @Test
    void an_unbroken_chain_of_compare_and_swaps_is_no_violation() {
        history.ok(Verb.SWAP, 1, 0).unknown(Verb.SWAP, 2, 1).ok(Verb.SWAP, 3, 2).refused(Verb.SWAP, 4, 2);

        assertThat(history.checkedAgainst(register(3))).isEmpty();
    }

    @Test
    void two_successful_swaps_from_the_same_value_are_reported_as_a_lost_write() {
        history.ok(Verb.SWAP, 1, 0).ok(Verb.SWAP, 2, 1).ok(Verb.SWAP, 3, 1);

        assertKinds(history.checkedAgainst(register(3))).containsExactly(Kind.LOST);
    }

    @Test
    void a_rejected_swap_whose_value_a_later_swap_saw_is_reported_as_resurrected() {
        history.refused(Verb.SWAP, 1, 0).ok(Verb.SWAP, 2, 1);

        assertKinds(history.checkedAgainst(register(2))).containsExactly(Kind.RESURRECTED);
    }

    @Test
    void a_register_that_reverted_to_an_old_value_is_reported_as_lost_swaps() {
        history.ok(Verb.SWAP, 1, 0).ok(Verb.SWAP, 2, 1);

        assertKinds(history.checkedAgainst(register(1))).containsExactly(Kind.LOST);
    }

    // ------------------------------------------------------------------ counters

    @Test
    void a_counter_may_include_unacknowledged_increments() {
        history.ok(Verb.COUNT, 0, 1).unknown(Verb.COUNT, 0, 0);

        assertThat(history.checkedAgainst(counter(2))).isEmpty();
        assertThat(history.checkedAgainst(counter(1))).isEmpty();
    }

    @Test
    void a_counter_below_the_acknowledged_increments_is_reported_as_lost() {
        history.ok(Verb.COUNT, 0, 1).ok(Verb.COUNT, 0, 2).ok(Verb.COUNT, 0, 3);

        assertKinds(history.checkedAgainst(counter(1))).containsExactly(Kind.LOST, Kind.LOST);
    }

    @Test
    void a_counter_above_the_sent_increments_is_reported_as_doubled() {
        history.ok(Verb.COUNT, 0, 1).refused(Verb.COUNT, 0, 0);

        assertKinds(history.checkedAgainst(counter(2))).containsExactly(Kind.DOUBLED);
    }

    @Test
    void two_increments_with_the_same_reply_are_reported_as_reordered() {
        history.ok(Verb.COUNT, 0, 1).ok(Verb.COUNT, 0, 1).unknown(Verb.COUNT, 0, 0);

        assertKinds(history.checkedAgainst(counter(2))).containsExactly(Kind.REORDERED);
    }

    // ------------------------------------------------------------------ reads

    @Test
    void a_read_that_misses_an_earlier_acknowledged_write_is_reported_as_stale() {
        history.ok(Verb.COUNT, 0, 1).ok(Verb.COUNT, 0, 2).ok(Verb.READ_COUNT, 0, 1);

        assertKinds(history.checkedAgainst(counter(2))).containsExactly(Kind.STALE);
    }

    @Test
    void a_read_at_the_same_time_as_a_write_may_miss_it() {
        history.ok(Verb.COUNT, 0, 1).ok(Verb.COUNT, 0, 2).okAtTheSameTime(Verb.READ_COUNT, 0, 1);

        assertThat(history.checkedAgainst(counter(2))).isEmpty();
    }

    @Test
    void a_read_from_a_deposed_master_may_be_stale() {
        history.ok(Verb.COUNT, 0, 1).failover().okFrom("cache-1", Verb.COUNT, 2).okFrom("cache-0", Verb.READ_COUNT, 1);

        assertThat(history.checkedAgainst(counter(2))).isEmpty();
    }

    @Test
    void a_read_from_the_new_master_must_see_writes_that_the_old_one_acknowledged() {
        history.ok(Verb.COUNT, 0, 1).failover().okFrom("cache-1", Verb.READ_COUNT, 0);

        assertKinds(history.checkedAgainst(counter(1))).containsExactly(Kind.STALE);
    }

    @Test
    void a_read_that_returns_an_older_value_than_an_earlier_read_is_a_violation() {
        history.unknown(Verb.COUNT, 0, 0).ok(Verb.READ_COUNT, 0, 1).ok(Verb.READ_COUNT, 0, 0);

        assertKinds(history.checkedAgainst(counter(1))).containsExactly(Kind.TAKEN_BACK);
    }

    // ------------------------------------------------------------------ async

    @Test
    void a_counter_that_drops_in_an_async_failover_is_reported_only_as_lost() {
        history.ok(Verb.COUNT, 0, 1).ok(Verb.COUNT, 0, 2).failover().okFrom("cache-1", Verb.COUNT, 2);

        assertKinds(history.checkedAgainstAsync(counter(2))).containsExactly(Kind.LOST);
    }

    @Test
    void a_stale_read_without_a_master_change_is_a_violation_in_every_mode() {
        history.ok(Verb.COUNT, 0, 1).ok(Verb.READ_COUNT, 0, 0);

        assertKinds(history.checkedAgainstAsync(counter(1))).containsExactly(Kind.STALE);
    }

    // ------------------------------------------------------------------ replicas

    @Test
    void a_replica_with_different_data_is_reported_as_diverged() {
        assertThat(Checker.compare("cache-1", elements(1L, 3L), elements(1L, 2L)))
                .singleElement()
                .satisfies(found -> {
                    assertThat(found.kind()).isEqualTo(Kind.DIVERGED);
                    assertThat(found.what())
                            .isEqualTo("cache-1 differs from its master: KEYS: 1 elements missing, 1 too many");
                });
        assertThat(Checker.compare("cache-1", elements(1L), elements(1L))).isEmpty();
    }

    private static AbstractListAssert<?, List<? extends Kind>, Kind, ObjectAssert<Kind>> assertKinds(
            List<Violation> violations) {
        return assertThat(violations).extracting(Violation::kind);
    }

    @Test
    void the_winner_of_an_election_that_renews_the_permit_is_not_self_elected() {
        try (EpochWriters writers = new EpochWriters()) {
            writers.add("cache-1", 102, Optional.of(new Masterships.MasterSample("cache-0", 1, 202, 102)));

            assertThat(writers.selfElected()).isZero();
        }
    }

    @Test
    void two_masters_of_one_epoch_are_a_violation() {
        try (EpochWriters writers = new EpochWriters()) {
            var recorded = Optional.of(new Masterships.MasterSample("cache-0", 1, 101));
            writers.add("cache-0", 1, recorded);
            writers.add("cache-1", 2, recorded);
            assertThat(writers.violations()).isEmpty();
            assertThat(writers.selfElected()).isOne();

            writers.add("cache-2", 2, recorded);

            assertThat(writers.violations()).map(Violation::kind).containsExactly(Violation.Kind.TWO_WRITERS);
        }
    }
}
