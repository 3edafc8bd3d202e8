package io.redisreplicaset.operator.install;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Holds scraped metrics with their labels and label values, and finds those that a PromQL query uses but that are
/// missing.
final class ExportedMetrics {
    /// Matches a metric name with its label matchers, but not a function, a duration unit or a Grafana variable.
    private static final Pattern SELECTOR = Pattern.compile("(?<![\\w$.])([a-zA-Z_]\\w*+)(?!\\s*\\()(?:\\{([^}]*)})?");

    private static final Pattern MATCHER = Pattern.compile("(\\w+)(?:=~|!=|!~|=)\"([^\"]*)\"");
    private static final Pattern GROUPING =
            Pattern.compile("\\b(?:by|without|on|ignoring|group_left|group_right)\\s*\\(([^)]*)\\)");
    private static final Set<String> KEYWORDS = Set.of("and", "or", "unless", "offset", "bool");

    private final Map<String, Map<String, Set<String>>> metrics = new HashMap<>();

    /// @param targetLabels the labels that Prometheus adds to each sample of the scraped pod
    void add(String scrape, Set<String> targetLabels) {
        scrape.lines().filter(line -> !line.startsWith("#")).forEach(line -> {
            Map<String, Set<String>> labels = metrics.computeIfAbsent(line.split("[{ ]", 2)[0], _ -> new HashMap<>());
            targetLabels.forEach(label -> labels.putIfAbsent(label, new HashSet<>()));
            MATCHER.matcher(line)
                    .results()
                    .forEach(pair -> labels.computeIfAbsent(pair.group(1), _ -> new HashSet<>())
                            .add(pair.group(2)));
        });
    }

    /// Returns the metrics, labels and label values in the query that are not exported.
    List<String> missingFor(String query) {
        List<String> lacking = new ArrayList<>();
        Set<String> labelsAtHand = new HashSet<>();
        String selectors = GROUPING.matcher(query).replaceAll("");
        for (MatchResult selector : SELECTOR.matcher(selectors).results().toList()) {
            String name = selector.group(1);
            Map<String, Set<String>> labels = metrics.get(name);
            if (labels != null) {
                labelsAtHand.addAll(labels.keySet());
                MATCHER.matcher(Objects.requireNonNullElse(selector.group(2), ""))
                        .results()
                        .forEach(pair -> lacking.addAll(missingFor(name, labels, pair.group(1), pair.group(2))));
            } else if (!KEYWORDS.contains(name)) {
                lacking.add(name);
            }
        }
        GROUPING.matcher(query)
                .results()
                .flatMap(grouping -> Pattern.compile(",\\s*").splitAsStream(grouping.group(1)))
                .filter(label -> !label.isEmpty() && !labelsAtHand.contains(label))
                .forEach(lacking::add);
        return lacking;
    }

    private static List<String> missingFor(String name, Map<String, Set<String>> labels, String label, String values) {
        Set<String> known = labels.get(label);
        if (known == null) {
            return List.of(name + "{" + label + "}");
        }
        return Pattern.compile("\\|")
                .splitAsStream(values)
                .filter(value -> !value.startsWith("$") && !known.contains(value))
                .map(value -> name + "{" + label + "=" + value + "}")
                .toList();
    }
}
