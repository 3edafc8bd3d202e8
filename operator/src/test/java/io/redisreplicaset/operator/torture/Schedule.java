package io.redisreplicaset.operator.torture;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/// The faults of one trial, ordered by start time. The text form separates them with semicolons.
record Schedule(List<Event> events) {
    Schedule {
        events =
                events.stream().sorted(Comparator.comparingInt(Event::atMillis)).toList();
    }

    static Schedule of(String text) {
        return new Schedule(Arrays.stream(text.split(";"))
                .filter(event -> !event.isBlank())
                .map(Event::of)
                .toList());
    }

    Schedule without(Event left) {
        return new Schedule(events.stream().filter(event -> !event.equals(left)).toList());
    }

    @Override
    public String toString() {
        return events.stream().map(Event::toString).collect(Collectors.joining("; "));
    }
}
