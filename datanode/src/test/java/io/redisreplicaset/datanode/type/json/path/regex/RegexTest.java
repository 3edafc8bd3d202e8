package io.redisreplicaset.datanode.type.json.path.regex;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.testing.TestSeed;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RegexTest {
    private static final int PATTERNS = 20_000;

    private final SplittableRandom random = new SplittableRandom(TestSeed.next());
    private long steps;

    private boolean occurs(String pattern, String text) {
        return Regex.compile(pattern.getBytes(UTF_8), more -> steps += more).occursIn(text.getBytes(UTF_8));
    }

    @Test
    void random_patterns_match_as_in_the_jdk() {
        for (int i = 0; i < PATTERNS; i++) {
            String pattern = oneOf("", "^", "(?i)") + pattern(3) + oneOf("", "$");
            String text = randomText("a", "a", "b", "A", "1", " ", "😀");

            assertThat(occurs(pattern, text))
                    .as("/%s/ on '%s'", pattern, text)
                    .isEqualTo(Pattern.compile(pattern).matcher(text).find());
        }
    }

    @Test
    void any_text_is_a_pattern_or_is_refused() {
        String[] pieces =
                "( ) (? (?P< > [ ] [: :] ^ $ { } 1 , * + ? | \\ \\b \\p \\x - && ~~ : i x u a L é #".split(" ");
        for (int i = 0; i < 5 * PATTERNS; i++) {
            try {
                var _ = occurs(randomText(pieces), "aé\n1");
            } catch (RegexException e) {
                assertThat(e.isInvalid()).isFalse();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"(a+)+b", "(a|aa)*b", "(a*)*b", "(.*a){8}b", "((){9}){9}b"})
    void patterns_that_make_other_engines_backtrack_take_linear_work(String pattern) {
        int length = 50_000;

        assertThat(occurs(pattern, "a".repeat(length))).isFalse();
        assertThat(steps).isLessThan(100L * length);
    }

    private String pattern(int depth) {
        return switch (depth == 0 ? 0 : random.nextInt(5)) {
            case 0 -> oneOf("a", "b", ".", "[ab]", "[^a]", "[A-Z]", "\\d", "\\s", "\\W", "😀");
            case 1, 2 -> pattern(depth - 1) + pattern(depth - 1);
            case 3 -> "(" + pattern(depth - 1) + "|" + pattern(depth - 1) + ")";
            default -> "(?:" + pattern(depth - 1) + ")" + oneOf("*", "+", "?", "*?", "{2}", "{0,2}", "{2,}");
        };
    }

    private String randomText(String... pieces) {
        var text = new StringBuilder();
        for (int i = random.nextInt(9); i > 0; i--) {
            text.append(oneOf(pieces));
        }
        return text.toString();
    }

    private String oneOf(String... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
