package io.redisreplicaset.operator.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class EventAggregatorTest {
    private static final Instant NOON = Instant.parse("2026-11-25T12:00:00Z");

    private final EventAggregator aggregator = new EventAggregator();

    @Test
    void the_first_occurrence_of_an_event_is_not_aggregated() {
        assertThat(aggregator.nextOccurrence(suspected("it is not ready"), NOON))
                .isEmpty();
    }

    @Test
    void a_repeated_event_increments_the_count() {
        aggregator.remember(suspected("it is not ready"), new EventAggregator.RecordedEvent("cache.1", NOON, NOON, 1));

        Instant later = NOON.plusSeconds(40);
        assertThat(aggregator.nextOccurrence(suspected("it is not ready"), later))
                .contains(new EventAggregator.RecordedEvent("cache.1", NOON, later, 2));
    }

    @Test
    void a_different_message_is_a_different_event() {
        aggregator.remember(suspected("it is not ready"), new EventAggregator.RecordedEvent("cache.1", NOON, NOON, 1));

        assertThat(aggregator.nextOccurrence(suspected("it does not answer"), NOON))
                .isEmpty();
    }

    @Test
    void an_event_that_has_expired_on_the_api_server_is_created_again() {
        aggregator.remember(suspected("it is not ready"), new EventAggregator.RecordedEvent("cache.1", NOON, NOON, 1));

        assertThat(aggregator.nextOccurrence(suspected("it is not ready"), NOON.plus(Duration.ofHours(1))))
                .isEmpty();
    }

    @Test
    void a_full_cache_evicts_only_the_oldest_event() {
        for (int i = 0; i <= EventAggregator.MAX_REMEMBERED; i++) {
            aggregator.remember(suspected("look " + i), new EventAggregator.RecordedEvent("cache." + i, NOON, NOON, 1));
        }

        assertThat(aggregator.size()).isEqualTo(EventAggregator.MAX_REMEMBERED);
        assertThat(aggregator.nextOccurrence(suspected("look 0"), NOON)).isEmpty();
        assertThat(aggregator.nextOccurrence(suspected("look 1"), NOON)).isPresent();
    }

    private static EventAggregator.Subject suspected(String message) {
        return new EventAggregator.Subject(
                new SetReference("shop", "cache", "uid-1", "RedisReplicaSet"),
                Reason.MASTER_SUSPECTED,
                Optional.empty(),
                message);
    }
}
