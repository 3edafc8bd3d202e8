package io.redisreplicaset.operator.archive;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// The times to which an archive can be restored.
///
/// @param list in order, and more than [#PRECISION_MILLIS] apart
public record Windows(List<Window> list) {
    /// A restored set lacks at most this much time before its target.
    public static final long PRECISION_MILLIS = 1_000;

    public static final Windows NONE = new Windows(List.of());

    /// Sorts windows, and joins those that overlap or nearly touch.
    public static Windows of(List<Window> any) {
        List<Window> joined = new ArrayList<>();
        for (Window next : any.stream()
                .sorted(Comparator.comparingLong(Window::fromMillis))
                .toList()) {
            if (joined.isEmpty() || next.fromMillis() - joined.getLast().toMillis() > PRECISION_MILLIS) {
                joined.add(next);
            } else {
                Window last = joined.removeLast();
                joined.add(new Window(last.fromMillis(), Math.max(last.toMillis(), next.toMillis())));
            }
        }
        return new Windows(List.copyOf(joined));
    }

    public boolean contains(long millis) {
        return list.stream().anyMatch(window -> window.contains(millis));
    }

    public Optional<Long> endMillis() {
        return list.isEmpty() ? Optional.empty() : Optional.of(list.getLast().toMillis());
    }

    Windows intersect(Windows other) {
        return new Windows(list.stream()
                .flatMap(own -> other.list.stream()
                        .map(theirs -> new Window(
                                Math.max(own.fromMillis(), theirs.fromMillis()),
                                Math.min(own.toMillis(), theirs.toMillis()))))
                .filter(common -> common.fromMillis() <= common.toMillis())
                .toList());
    }

    public Windows since(long millis) {
        return intersect(new Windows(List.of(new Window(millis, Long.MAX_VALUE))));
    }

    public Windows until(long millis) {
        return intersect(new Windows(List.of(new Window(Long.MIN_VALUE, millis))));
    }

    /// The first of its times that the other windows lack.
    public Optional<Long> firstMissingIn(Windows other) {
        return list.stream()
                .flatMap(own -> other.list.stream()
                        .filter(theirs -> theirs.contains(own.fromMillis()))
                        .findFirst()
                        .map(theirs -> theirs.toMillis() + 1)
                        .or(() -> Optional.of(own.fromMillis()))
                        .filter(own::contains)
                        .stream())
                .findFirst();
    }

    /// A sentence with the restorable times next to one that is not.
    public String advice(long millis) {
        Optional<Instant> before = list.reversed().stream()
                .filter(window -> window.toMillis() < millis)
                .findFirst()
                .map(window -> Instant.ofEpochMilli(window.toMillis()));
        Optional<Instant> after = list.stream()
                .filter(window -> window.fromMillis() > millis)
                .findFirst()
                .map(window -> Instant.ofEpochMilli(window.fromMillis()));
        if (before.isPresent() && after.isPresent()) {
            return "The nearest valid times are " + before.get() + " and " + after.get();
        }
        return before.or(() -> after)
                .map(nearest -> "The nearest valid time is " + nearest)
                .orElse("No other time can be restored");
    }
}
