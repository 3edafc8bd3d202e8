package io.redisreplicaset.datanode.type.json.command;

import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Generates JSON writes whose paths often match nested values, or one value twice.
final class RandomJsonWrites {
    private static final List<String> PATTERNS = List.of(
            "JSON.SET key path value",
            "JSON.MSET key path value key path value key path value",
            "JSON.MERGE key path value",
            "JSON.DEL key path",
            "JSON.CLEAR key path",
            "JSON.NUMINCRBY key path number",
            "JSON.NUMMULTBY key path number",
            "JSON.NUMPOWBY key path number",
            "JSON.TOGGLE key path",
            "JSON.STRAPPEND key path \"y\"",
            "JSON.ARRAPPEND key path value value",
            "JSON.ARRINSERT key path index value",
            "JSON.ARRPOP key path index",
            "JSON.ARRTRIM key path index index");

    static final int COMMANDS = PATTERNS.size();

    private static final List<String> SEGMENTS = List.of(
            ".a",
            ".a",
            ".b",
            ".c",
            "[0]",
            "[-1]",
            ".*",
            "..*",
            "..*",
            "..a",
            "[0,0]",
            "[1,0]",
            "['a','a']",
            "[:2]",
            "[?(@.a)]");
    private static final List<String> NUMBERS = List.of("2", "-1", "0.1", "1e300", "9223372036854775807");
    private static final List<String> OTHER_SCALARS = List.of("null", "true", "\"x\"");

    private final RandomGenerator random;

    RandomJsonWrites(RandomGenerator random) {
        this.random = random;
    }

    String[] creation() {
        return new String[] {"JSON.SET", word("key"), "$", container(3)};
    }

    String[] next() {
        return Arrays.stream(oneOf(PATTERNS).split(" ", -1)).map(this::word).toArray(String[]::new);
    }

    private String word(String pattern) {
        return switch (pattern) {
            case "key" -> "k" + random.nextInt(2);
            case "path" -> "$" + join(random.nextInt(3), "", _ -> oneOf(SEGMENTS));
            case "value" -> value(2);
            case "number" -> oneOf(NUMBERS);
            case "index" -> Integer.toString(random.nextInt(-3, 4));
            default -> pattern;
        };
    }

    private String value(int depth) {
        if (depth > 0 && random.nextInt(3) > 0) {
            return container(depth);
        }
        return oneOf(random.nextBoolean() ? NUMBERS : OTHER_SCALARS);
    }

    private String container(int depth) {
        int size = random.nextInt(4);
        int firstName = random.nextInt(3);
        return random.nextBoolean()
                ? "[" + join(size, ",", _ -> value(depth - 1)) + "]"
                : "{" + join(size, ",", i -> "\"" + "abc".charAt((firstName + i) % 3) + "\":" + value(depth - 1)) + "}";
    }

    private static String join(int count, String separator, IntFunction<String> part) {
        return IntStream.range(0, count).mapToObj(part).collect(Collectors.joining(separator));
    }

    private String oneOf(List<String> all) {
        return all.get(random.nextInt(all.size()));
    }
}
