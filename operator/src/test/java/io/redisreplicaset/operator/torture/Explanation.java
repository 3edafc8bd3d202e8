package io.redisreplicaset.operator.torture;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// Formats violations with the operation, client, time, responding node and preceding fault. Pure.
final class Explanation {
    /// The maximum number of violations printed per kind; more would only be repetitive.
    private static final int MAX_OF_A_KIND = 5;

    private final long start;
    private final Masterships masterships;
    private final List<InjectedFault> strikes;

    Explanation(List<Operation> history, Masterships masterships, List<InjectedFault> strikes) {
        this.start = history.stream().mapToLong(Operation::began).min().orElse(0);
        this.masterships = masterships;
        this.strikes = strikes;
    }

    List<String> of(List<Violation> violations) {
        List<String> lines = new ArrayList<>();
        for (Violation.Kind kind : Violation.Kind.values()) {
            List<Violation> same = violations.stream()
                    .filter(violation -> violation.kind() == kind)
                    .sorted(Comparator.comparingLong(violation ->
                            violation.operation().map(Operation::ended).orElse(0L)))
                    .toList();
            same.stream().limit(MAX_OF_A_KIND).map(this::line).forEach(lines::add);
            if (same.size() > MAX_OF_A_KIND) {
                lines.add(kind + " " + (same.size() - MAX_OF_A_KIND) + " more");
            }
        }
        return lines;
    }

    private String line(Violation violation) {
        Optional<String> operation = violation.operation().map(this::words);
        return violation.kind() + " " + operation.map(words -> words + ": ").orElse("") + violation.what();
    }

    private String words(Operation operation) {
        ConnectionInfo contact = operation.contact();
        return String.format(
                Locale.ROOT,
                "%s %s of %s by client %d, %s, from %s to %s s, answered by %s%s in %s%s",
                operation.verb(),
                operation.element() == 0 ? "" : "element " + operation.element(),
                operation.object(),
                contact.client(),
                operation.outcome(),
                seconds(operation.began()),
                seconds(operation.ended()),
                contact.node(),
                contact.isViaMasterEndpoint() ? " through the master's port" : "",
                masterships.describe(operation.ended()),
                meanwhile(operation));
    }

    private String seconds(long at) {
        return String.format(Locale.ROOT, "%.3f", (at - start) / 1e9);
    }

    /// Describes the last fault that began before the operation ended.
    private String meanwhile(Operation operation) {
        return strikes.stream()
                .filter(strike -> strike.began() <= operation.ended())
                .max(Comparator.comparingLong(InjectedFault::began))
                .map(strike ->
                        ", after '" + strike.event() + "' had hit " + strike.nodes() + " at " + seconds(strike.began()))
                .orElse("");
    }
}
