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
    void what_was_answered_and_is_there_is_no_violation() {
        history.ok(Verb.ADD, 1, 0).ok(Verb.ADD, 2, 0).ok(Verb.REMOVE, 2, 1);

        assertThat(history.checkedAgainst(elements(1L))).isEmpty();
    }

    @Test
    void half_a_script_is_found_in_every_mode() {
        Content torn = new Content(Map.of(), Map.of(), Map.of(), Map.of(), Map.of(BusyClients.UNFINISHED_SCRIPTS, 1L));

        assertKinds(history.checkedAgainst(torn)).containsExactly(Kind.TORN);
        assertKinds(history.checkedAgainstAsync(torn)).containsExactly(Kind.TORN);
    }

    @Test
    void an_acknowledged_element_that_is_not_there_is_lost() {
        history.ok(Verb.ADD, 1, 0).ok(Verb.ADD, 2, 0);

        assertKinds(history.checkedAgainst(elements(1L))).containsExactly(Kind.LOST);
    }

    @Test
    void an_unknown_element_may_be_there_or_not() {
        history.unknown(Verb.ADD, 1, 0).unknown(Verb.ADD, 2, 0);

        assertThat(history.checkedAgainst(elements(1L))).isEmpty();
    }

    @Test
    void a_refused_element_that_is_there_is_resurrected() {
        history.refused(Verb.ADD, 1, 0);

        assertKinds(history.checkedAgainst(elements(1L))).containsExactly(Kind.RESURRECTED);
    }

    @Test
    void a_removed_element_that_is_there_is_resurrected() {
        history.ok(Verb.ADD, 1, 0).ok(Verb.REMOVE, 1, 1);

        assertKinds(history.checkedAgainst(elements(1L))).containsExactly(Kind.RESURRECTED);
    }

    @Test
    void an_element_that_was_gone_before_it_was_removed_is_lost() {
        history.ok(Verb.ADD, 1, 0).ok(Verb.REMOVE, 1, 0);

        assertKinds(history.checkedAgainst(elements())).containsExactly(Kind.LOST);
    }

    @Test
    void an_element_whose_removal_was_refused_must_stay() {
        history.ok(Verb.ADD, 1, 0).refused(Verb.REMOVE, 1, 0);

        assertKinds(history.checkedAgainst(elements())).containsExactly(Kind.LOST);
    }

    // ------------------------------------------------------------------ elements of sets, sorted sets and hashes

    @ParameterizedTest
    @EnumSource(ElementContainer.class)
    void lost_and_resurrected_elements_are_found_in_every_container(ElementContainer home) {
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
    void an_element_that_nobody_added_is_resurrected() {
        assertKinds(history.checkedAgainst(elements(ElementContainer.SET, Element.of(5))))
                .containsExactly(Kind.RESURRECTED);
    }

    @Test
    void a_field_with_the_value_of_another_has_lost_its_own() {
        history.in(ElementContainer.HASH).ok(Verb.ADD, 1, 0).ok(Verb.ADD, 2, 0);

        assertKinds(history.checkedAgainst(elements(ElementContainer.HASH, Element.of(1), new Element(2, 1))))
                .containsExactly(Kind.LOST);
    }

    @Test
    void a_member_behind_one_with_a_higher_score_is_reordered() {
        history.in(ElementContainer.SORTED_SET).ok(Verb.ADD, 1, 0).ok(Verb.ADD, 2, 0);

        assertKinds(history.checkedAgainst(elements(ElementContainer.SORTED_SET, Element.of(2), Element.of(1))))
                .containsExactly(Kind.REORDERED);
    }

    // ------------------------------------------------------------------ queues

    @Test
    void a_queue_whose_first_elements_were_taken_in_order_is_no_violation() {
        history.ok(Verb.PUSH, 1, 1)
                .ok(Verb.PUSH, 2, 2)
                .ok(Verb.POP, 0, 1)
                .ok(Verb.PUSH, 3, 2)
                .ok(Verb.POP, 0, 2)
                .refused(Verb.POP, 0, 0);

        assertThat(history.checkedAgainst(queue(3L))).isEmpty();
    }

    @Test
    void a_pushed_element_that_is_gone_and_that_nobody_took_is_lost() {
        history.ok(Verb.PUSH, 1, 1).ok(Verb.PUSH, 2, 2).ok(Verb.POP, 0, 1);

        assertKinds(history.checkedAgainst(queue())).containsExactly(Kind.LOST);
    }

    @Test
    void a_pop_without_a_reply_explains_one_missing_element() {
        history.ok(Verb.PUSH, 1, 1).ok(Verb.PUSH, 2, 2).unknown(Verb.POP, 0, 0);

        assertThat(history.checkedAgainst(queue(2L))).isEmpty();
        assertThat(history.checkedAgainst(queue(1L, 2L))).isEmpty();
        assertThat(history.checkedAgainst(queue())).singleElement().satisfies(lost -> {
            assertThat(lost.kind()).isEqualTo(Kind.LOST);
            assertThat(lost.operation().orElseThrow().element()).isEqualTo(2);
        });
    }

    @Test
    void a_pop_takes_the_first_and_so_explains_no_missing_element_behind_one_that_stayed() {
        history.ok(Verb.PUSH, 1, 1).ok(Verb.PUSH, 2, 2).unknown(Verb.POP, 0, 0);

        assertKinds(history.checkedAgainst(queue(1L))).containsExactly(Kind.LOST);
    }

    @Test
    void a_pop_that_was_sent_after_a_later_element_had_been_taken_explains_no_earlier_one() {
        history.ok(Verb.PUSH, 1, 1).ok(Verb.PUSH, 2, 2).ok(Verb.POP, 0, 2).unknown(Verb.POP, 0, 0);

        assertKinds(history.checkedAgainst(queue())).containsExactly(Kind.LOST);
    }

    @Test
    void an_element_that_was_taken_and_is_there_is_resurrected() {
        history.ok(Verb.PUSH, 1, 1).ok(Verb.POP, 0, 1);

        assertKinds(history.checkedAgainst(queue(1L))).containsExactly(Kind.RESURRECTED);
    }

    @Test
    void an_element_that_was_taken_twice_was_resurrected_in_between() {
        history.ok(Verb.PUSH, 1, 1).ok(Verb.POP, 0, 1).ok(Verb.POP, 0, 1);

        assertKinds(history.checkedAgainst(queue())).containsExactly(Kind.RESURRECTED);
    }

    @Test
    void a_refused_push_that_was_taken_is_resurrected() {
        history.refused(Verb.PUSH, 1, 0).ok(Verb.POP, 0, 1);

        assertKinds(history.checkedAgainst(queue())).containsExactly(Kind.RESURRECTED);
    }

    @Test
    void an_element_that_is_in_the_queue_twice_is_doubled() {
        history.ok(Verb.PUSH, 1, 1);

        assertKinds(history.checkedAgainst(queue(1L, 1L))).containsExactly(Kind.DOUBLED);
    }

    @Test
    void elements_that_were_taken_against_their_order_are_reordered() {
        history.ok(Verb.PUSH, 1, 1).ok(Verb.PUSH, 2, 2).ok(Verb.POP, 0, 2).ok(Verb.POP, 0, 1);

        assertKinds(history.checkedAgainst(queue())).containsExactly(Kind.REORDERED);
    }

    @Test
    void an_element_that_stayed_while_a_later_one_was_taken_is_reordered() {
        history.ok(Verb.PUSH, 1, 1).ok(Verb.PUSH, 2, 2).ok(Verb.POP, 0, 2);

        assertKinds(history.checkedAgainst(queue(1L))).containsExactly(Kind.REORDERED);
    }

    @Test
    void a_queue_that_stands_in_another_order_than_its_pushes_is_reordered() {
        history.ok(Verb.PUSH, 1, 1).ok(Verb.PUSH, 2, 2);

        assertKinds(history.checkedAgainst(queue(2L, 1L))).containsExactly(Kind.REORDERED);
    }

    @Test
    void in_async_mode_the_final_queue_proves_no_order() {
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
    void an_acknowledged_append_that_is_not_there_is_lost() {
        history.ok(Verb.APPEND, 1, 1).ok(Verb.APPEND, 2, 2);

        assertKinds(history.checkedAgainst(list(1L))).containsExactly(Kind.LOST);
    }

    @Test
    void an_append_elsewhere_than_its_reply_said_is_reordered() {
        history.ok(Verb.APPEND, 1, 1).okAtTheSameTime(Verb.APPEND, 2, 2);

        assertKinds(history.checkedAgainst(list(2L, 1L))).containsOnly(Kind.REORDERED);
    }

    @Test
    void an_append_before_one_that_was_answered_earlier_is_reordered() {
        history.ok(Verb.APPEND, 1, 2).unknown(Verb.APPEND, 2, 0);

        assertKinds(history.checkedAgainst(list(2L, 1L))).containsExactly(Kind.REORDERED);
    }

    @Test
    void an_append_that_is_there_twice_is_doubled() {
        history.ok(Verb.APPEND, 1, 1);

        assertKinds(history.checkedAgainst(list(1L, 1L))).containsExactly(Kind.DOUBLED);
    }

    @Test
    void a_refused_append_that_is_there_is_resurrected() {
        history.refused(Verb.APPEND, 1, 0);

        assertKinds(history.checkedAgainst(list(1L))).containsExactly(Kind.RESURRECTED);
    }

    // ------------------------------------------------------------------ registers

    @Test
    void swaps_that_lead_back_to_the_first_are_no_violation() {
        history.ok(Verb.SWAP, 1, 0).unknown(Verb.SWAP, 2, 1).ok(Verb.SWAP, 3, 2).refused(Verb.SWAP, 4, 2);

        assertThat(history.checkedAgainst(register(3))).isEmpty();
    }

    @Test
    void of_two_swaps_of_the_same_value_one_is_lost() {
        history.ok(Verb.SWAP, 1, 0).ok(Verb.SWAP, 2, 1).ok(Verb.SWAP, 3, 1);

        assertKinds(history.checkedAgainst(register(3))).containsExactly(Kind.LOST);
    }

    @Test
    void a_refused_swap_that_others_built_on_is_resurrected() {
        history.refused(Verb.SWAP, 1, 0).ok(Verb.SWAP, 2, 1);

        assertKinds(history.checkedAgainst(register(2))).containsExactly(Kind.RESURRECTED);
    }

    @Test
    void a_register_that_went_back_has_lost_swaps() {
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
    void a_counter_below_what_was_acknowledged_has_lost_increments() {
        history.ok(Verb.COUNT, 0, 1).ok(Verb.COUNT, 0, 2).ok(Verb.COUNT, 0, 3);

        assertKinds(history.checkedAgainst(counter(1))).containsExactly(Kind.LOST, Kind.LOST);
    }

    @Test
    void a_counter_above_what_was_asked_for_has_doubled_increments() {
        history.ok(Verb.COUNT, 0, 1).refused(Verb.COUNT, 0, 0);

        assertKinds(history.checkedAgainst(counter(2))).containsExactly(Kind.DOUBLED);
    }

    @Test
    void a_reply_that_was_given_twice_is_reordered() {
        history.ok(Verb.COUNT, 0, 1).ok(Verb.COUNT, 0, 1).unknown(Verb.COUNT, 0, 0);

        assertKinds(history.checkedAgainst(counter(2))).containsExactly(Kind.REORDERED);
    }

    // ------------------------------------------------------------------ reads

    @Test
    void a_read_without_a_write_that_was_answered_before_is_stale() {
        history.ok(Verb.COUNT, 0, 1).ok(Verb.COUNT, 0, 2).ok(Verb.READ_COUNT, 0, 1);

        assertKinds(history.checkedAgainst(counter(2))).containsExactly(Kind.STALE);
    }

    @Test
    void a_read_at_the_same_time_as_a_write_may_miss_it() {
        history.ok(Verb.COUNT, 0, 1).ok(Verb.COUNT, 0, 2).okAtTheSameTime(Verb.READ_COUNT, 0, 1);

        assertThat(history.checkedAgainst(counter(2))).isEmpty();
    }

    @Test
    void a_read_of_a_deposed_master_may_be_old() {
        history.ok(Verb.COUNT, 0, 1).failover().okFrom("cache-1", Verb.COUNT, 2).okFrom("cache-0", Verb.READ_COUNT, 1);

        assertThat(history.checkedAgainst(counter(2))).isEmpty();
    }

    @Test
    void a_read_of_the_new_master_must_know_what_the_old_one_answered() {
        history.ok(Verb.COUNT, 0, 1).failover().okFrom("cache-1", Verb.READ_COUNT, 0);

        assertKinds(history.checkedAgainst(counter(1))).containsExactly(Kind.STALE);
    }

    @Test
    void what_a_read_has_shown_may_not_be_taken_back() {
        history.unknown(Verb.COUNT, 0, 0).ok(Verb.READ_COUNT, 0, 1).ok(Verb.READ_COUNT, 0, 0);

        assertKinds(history.checkedAgainst(counter(1))).containsExactly(Kind.TAKEN_BACK);
    }

    // ------------------------------------------------------------------ async

    @Test
    void where_a_failover_may_cost_writes_the_next_master_counts_on_from_less() {
        history.ok(Verb.COUNT, 0, 1).ok(Verb.COUNT, 0, 2).failover().okFrom("cache-1", Verb.COUNT, 2);

        assertKinds(history.checkedAgainstAsync(counter(2))).containsExactly(Kind.LOST);
    }

    @Test
    void within_one_mastership_nothing_may_be_stale_in_any_mode() {
        history.ok(Verb.COUNT, 0, 1).ok(Verb.READ_COUNT, 0, 0);

        assertKinds(history.checkedAgainstAsync(counter(1))).containsExactly(Kind.STALE);
    }

    // ------------------------------------------------------------------ replicas

    @Test
    void a_replica_that_holds_something_else_has_diverged() {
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
}
