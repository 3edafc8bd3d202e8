package io.redisreplicaset.datanode.type.json.path;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.type.json.store.JsonLocation;
import io.redisreplicaset.datanode.type.json.store.JsonNode;
import io.redisreplicaset.testing.TestSeed;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.StringJoiner;
import java.util.function.Supplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/// Evaluates random and damaged paths on random documents. A refusal is the only exception that they may cause.
final class PathFuzzTest {
    private static final int DOCUMENTS = 300;
    private static final int PATHS_PER_DOCUMENT = 100;

    private final SplittableRandom random = new SplittableRandom(TestSeed.next());

    @AutoClose
    private final Documents documents = new Documents();

    @Test
    void a_path_is_refused_or_each_of_its_matches_has_a_concrete_path_that_selects_only_it() {
        int matches = 0;
        int refusals = 0;
        for (int i = 0; i < DOCUMENTS; i++) {
            JsonNode document = documents.of(value(4));
            for (int j = 0; j < PATHS_PER_DOCUMENT; j++) {
                byte[] text = (oneOf("$", "$", "") + segments(2)).getBytes(UTF_8);
                byte[] path = random.nextInt(3) == 0 ? damaged(text) : text;
                try {
                    matches += checkMatches(JsonPath.parse(path), document);
                } catch (ErrorReply e) {
                    assertThat(e.text()).matches("(Error occurred at|ERR the JSON path|Couldn't parse).*");
                    refusals++;
                } catch (RuntimeException | AssertionError e) {
                    throw new AssertionError(new String(path, UTF_8) + " on " + document, e);
                }
            }
        }

        assertThat(matches).isGreaterThan(DOCUMENTS);
        assertThat(refusals).isGreaterThan(DOCUMENTS);
    }

    private static int checkMatches(JsonPath path, JsonNode document) {
        List<Match> matches = path.locate(document, new PathBudget());
        List<String> visited = new ArrayList<>();
        path.forEach(document, new PathBudget(), node -> visited.add(node.toString()));
        assertThat(visited)
                .isEqualTo(
                        matches.stream().map(match -> match.node().toString()).toList());

        for (Match match : matches) {
            JsonPath concrete = JsonPath.parse(ConcretePath.of(match.location()));
            List<Match> again = concrete.locate(document, new PathBudget());
            assertThat(concrete.isStatic()).isTrue();
            assertThat(again.stream().map(Match::location).toList()).isEqualTo(List.of(match.location()));
            assertThat(again.getFirst().node().deepEquals(match.node())).isTrue();
        }

        List<JsonLocation> all = matches.stream().map(Match::location).toList();
        assertThat(Match.outermost(matches).stream().map(Match::location).toList())
                .isEqualTo(all.stream()
                        .filter(location -> !hasAncestorIn(all, location))
                        .sorted(Match.EDIT_ORDER)
                        .toList());
        return matches.size();
    }

    private static boolean hasAncestorIn(List<JsonLocation> all, JsonLocation location) {
        return !location.isRoot() && (all.contains(location.parent()) || hasAncestorIn(all, location.parent()));
    }

    private byte[] damaged(byte[] text) {
        byte[] damaged = text.clone();
        for (int i = random.nextInt(1, 3); i > 0; i--) {
            damaged[random.nextInt(text.length)] =
                    random.nextBoolean() ? text[random.nextInt(text.length)] : (byte) random.nextInt();
        }
        return damaged;
    }

    private String value(int depth) {
        return switch (depth == 0 ? 0 : random.nextInt(5)) {
            case 0 -> random.nextBoolean() ? scalar() : name();
            case 1, 2 -> "[" + several(",", () -> value(depth - 1)) + "]";
            default -> "{" + several(",", () -> name() + ":" + value(depth - 1)) + "}";
        };
    }

    private String scalar() {
        return oneOf("0", "1", "-1", "1.0", "2.5", "18446744073709551615", "true", "false", "null", "\"a\"");
    }

    /// A JSON string, often of characters that have a meaning in paths.
    private String name() {
        Supplier<String> odd =
                () -> oneOf("", " ", "\\\"", "'", "\\\\", "\\n", "\\u0000", "]", ".", "é", "😀", "u0020");
        return "\"" + (random.nextBoolean() ? oneOf("a", "b") : several("", odd)) + "\"";
    }

    private String segments(int depth) {
        return several("", () -> switch (random.nextInt(depth == 0 ? 5 : 6)) {
            case 0, 1 -> oneOf(".", ".", "..") + oneOf("a", "b", "*");
            case 2 -> oneOf("", "..") + "[" + several(",", this::index) + "]";
            case 3 -> "[" + several(",", this::name) + "]";
            case 4 -> "[" + oneOf("", index()) + ":" + oneOf("", index()) + oneOf("", ":2", ":" + index()) + "]";
            default -> "[?" + condition(depth - 1) + "]";
        });
    }

    private String index() {
        return oneOf("0", "0", "1", "2", "-1", "-7", "2147483648", "-99999999999999999999");
    }

    private String condition(int depth) {
        return several(oneOf("&&", " || "), () -> switch (random.nextInt(depth == 0 ? 3 : 4)) {
            case 0 -> operand(depth);
            case 1, 2 -> operand(depth) + oneOf("==", "!=", "<", ">=", "=~") + operand(depth);
            default -> "(" + condition(depth - 1) + ")";
        });
    }

    private String operand(int depth) {
        return random.nextBoolean() ? oneOf("@", scalar()) : oneOf("@", "$") + segments(depth);
    }

    private String several(String separator, Supplier<String> item) {
        var items = new StringJoiner(separator);
        for (int i = random.nextInt(1, 4); i > 0; i--) {
            items.add(item.get());
        }
        return items.toString();
    }

    private String oneOf(String... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
