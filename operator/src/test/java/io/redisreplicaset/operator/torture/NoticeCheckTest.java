package io.redisreplicaset.operator.torture;

import static io.redisreplicaset.operator.torture.HistoryBuilder.elements;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.torture.Content.Element;
import io.redisreplicaset.operator.torture.Operation.Verb;
import io.redisreplicaset.operator.torture.Violation.Kind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class NoticeCheckTest {
    private final HistoryBuilder history = new HistoryBuilder();

    @ParameterizedTest
    @CsvSource({"ANNOUNCED, message", "KEYS, keyspace event"})
    void a_notification_for_an_unacknowledged_write_that_was_lost_is_a_violation(ElementContainer home, String kind) {
        history.in(home).unknown(Verb.ADD, 1, 0).received(home, Verb.ADD, 1).failover();

        assertThat(history.checkedAgainst(elements(home))).singleElement().satisfies(violation -> {
            assertThat(violation.kind()).isEqualTo(Kind.UNDONE);
            assertThat(violation.what())
                    .isEqualTo("a subscriber on data node 1 received its " + kind + ", and element 1 is not there");
            assertThat(violation.operation()).map(Operation::element).contains(1L);
        });
    }

    @Test
    void a_keyspace_event_for_a_deletion_that_was_rolled_back_is_a_violation() {
        history.ok(Verb.ADD, 1, 0).unknown(Verb.REMOVE, 1, 0).received(ElementContainer.KEYS, Verb.REMOVE, 1);

        assertThat(history.checkedAgainst(elements(1L)))
                .extracting(Violation::kind)
                .containsExactly(Kind.UNDONE);
    }

    @Test
    void notifications_for_surviving_writes_are_no_violation() {
        history.unknown(Verb.ADD, 1, 0).received(ElementContainer.KEYS, Verb.ADD, 1);
        history.ok(Verb.ADD, 2, 0).ok(Verb.REMOVE, 2, 1);
        history.received(ElementContainer.KEYS, Verb.ADD, 2).received(ElementContainer.KEYS, Verb.REMOVE, 2);
        history.ok(Verb.ADD, 3, 0).unknown(Verb.REMOVE, 3, 0).received(ElementContainer.KEYS, Verb.ADD, 3);

        assertThat(history.checkedAgainst(elements(1L))).isEmpty();
    }

    @Test
    void a_notified_element_that_is_missing_without_a_successful_removal_is_a_violation() {
        history.ok(Verb.ADD, 1, 0).refused(Verb.REMOVE, 1, 0).received(ElementContainer.KEYS, Verb.ADD, 1);
        history.ok(Verb.ADD, 2, 0).ok(Verb.REMOVE, 2, 0).received(ElementContainer.KEYS, Verb.ADD, 2);

        assertThat(history.checkedAgainst(elements()))
                .filteredOn(violation -> violation.kind() == Kind.UNDONE)
                .hasSize(2);
    }

    @Test
    void a_notification_is_checked_only_against_the_collection_that_it_refers_to() {
        history.received(ElementContainer.ANNOUNCED, Verb.ADD, 1)
                .in(ElementContainer.SET)
                .ok(Verb.ADD, 2, 0);

        assertThat(history.checkedAgainst(elements(ElementContainer.SET, Element.of(2))))
                .isEmpty();
    }

    @Test
    void async_mode_may_lose_a_write_after_notifying_subscribers() {
        history.unknown(Verb.ADD, 1, 0)
                .received(ElementContainer.KEYS, Verb.ADD, 1)
                .failover();

        assertThat(history.checkedAgainstAsync(elements())).isEmpty();
    }
}
