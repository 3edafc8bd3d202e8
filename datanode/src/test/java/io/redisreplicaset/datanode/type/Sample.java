package io.redisreplicaset.datanode.type;

import io.redisreplicaset.datanode.value.ExtendedType;
import io.redisreplicaset.datanode.value.ExtendedTypes;
import java.util.List;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A value of an extended type, for [DataTypeContractTest]. Commands are words between single spaces, and their key is
/// `k`.
///
/// @param isLarge whether the value has hundreds of kilobytes, so that everything must handle it in pieces
/// @param creation the commands that create the value
/// @param change returns the nth write, counted from 0. After those before it, each one succeeds and changes the value
record Sample(String typeName, String description, boolean isLarge, List<String> creation, IntFunction<String> change) {
    private static final String JSON = "ReJSON-RL";
    private static final String BLOOM = "MBbloom--";

    /// The samples of all types that this server has.
    static List<Sample> all() {
        return Stream.concat(documents(), filters())
                .filter(sample -> ExtendedTypes.named(sample.typeName) != null)
                .toList();
    }

    ExtendedType type() {
        return Objects.requireNonNull(ExtendedTypes.named(typeName));
    }

    /// Whether writes publish keyspace notifications. RedisBloom publishes none.
    boolean notifies() {
        return !typeName.equals(BLOOM);
    }

    @Override
    public String toString() {
        return description;
    }

    // ---- JSON

    private static Stream<Sample> documents() {
        String members = join(1500, i -> "\"key" + i + "\":[" + i + ".5,\"" + "v".repeat(i % 90) + "\"]");
        String elements = join(3000, i -> "{\"id\":" + i + ",\"ok\":true,\"name\":\"" + "n".repeat(i % 70) + "\"}");
        String longText = "é😀\\n\\\"\\u0001\\\\x".repeat(25_000);
        String oddNames = "{\"a\\\"b'\":{\"\":[{\"$.[*]\\\\é\\n\":".repeat(30);
        String deep = oddNames + "[" + elements + "]" + "}]}}".repeat(30);
        return Stream.of(
                new Sample(JSON, "a JSON number", false, List.of("JSON.SET k $ 7"), _ -> "JSON.NUMINCRBY k $ 1"),
                document("a small document", false, "é", "{\"id\":1}", "\"a\":null,\"b\":1e300"),
                document("a wide document", true, "", elements, members),
                document("a document with a long string", true, longText, "{\"id\":1}", "\"a\":{}"),
                document("a deep document with odd names", true, "", "{\"id\":1}", "\"deep\":" + deep));
    }

    private static Sample document(String description, boolean isLarge, String text, String list, String map) {
        String json = "{\"n\":0,\"text\":\"" + text + "\",\"list\":[" + list + "],\"map\":{" + map + "}}";
        return new Sample(JSON, description, isLarge, List.of("JSON.SET k $ " + json), Sample::documentChange);
    }

    private static String documentChange(int n) {
        String padding = "\"" + "p".repeat(1 + n * n * 17 % 12_000) + "\"";
        return switch (n % 10) {
            case 0 -> "JSON.NUMINCRBY k $.n 1000";
            case 1 -> "JSON.ARRAPPEND k $.list {\"id\":" + n + "} " + padding;
            case 2 -> "JSON.SET k $.map.added" + n + " [" + padding + "]";
            case 3 -> "JSON.STRAPPEND k $.text " + padding;
            case 4 -> "JSON.ARRINSERT k $.list 0 " + n;
            case 5 -> "JSON.MERGE k $.map {\"merged\":{\"m" + n + "\":" + padding + "}}";
            case 6 -> "JSON.NUMINCRBY k $.list[-40:].id 0.25";
            case 7 -> "JSON.DEL k $.map.added" + (n - 5);
            case 8 -> "JSON.ARRPOP k $.list 0";
            default -> "JSON.MSET k $.map.first " + padding + " k $.map.second " + n;
        };
    }

    // ---- Bloom filters

    /// The error rates are so low that no new item is taken for an old one.
    private static Stream<Sample> filters() {
        return Stream.of(
                filter("an empty filter", false, "BF.RESERVE k 1e-9 5000 NONSCALING"),
                filter("a growing filter", false, "BF.RESERVE k 1e-9 2", "BF.MADD k a b c d e f g"),
                filter("a large filter", true, "BF.RESERVE k 1e-9 80000", "BF.MADD k a b c"));
    }

    private static Sample filter(String description, boolean isLarge, String... creation) {
        IntFunction<String> change = n -> n % 2 == 0
                ? "BF.ADD k item" + n
                : "BF.MADD k " + join(12, i -> "item" + n + "-" + i).replace(',', ' ');
        return new Sample(BLOOM, description, isLarge, List.of(creation), change);
    }

    private static String join(int count, IntFunction<String> part) {
        return IntStream.range(0, count).mapToObj(part).collect(Collectors.joining(","));
    }
}
