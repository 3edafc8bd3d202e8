package io.redisreplicaset.datanode.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// `docs/directives.md` lists exactly the directives that a node accepts.
final class DirectivesPageTest {
    private static final String INERT_HEADING = "\n## Accepted without effect\n";
    private static final Pattern FIRST_THREE_CELLS = Pattern.compile("(?m)^\\| `[^|]+ \\| [^|]+ \\| [^|]+ \\|");

    private final String page;

    DirectivesPageTest() throws IOException {
        page = Files.readString(Path.of("../docs/directives.md"));
    }

    @Test
    void every_directive_is_documented_with_its_default_value() {
        assertRows(page.substring(0, page.indexOf(INERT_HEADING)), Directive::hasEffect, "above");
    }

    @Test
    void directives_without_effect_are_documented_in_their_own_section() {
        assertRows(page.substring(page.indexOf(INERT_HEADING)), directive -> !directive.hasEffect(), "under");
    }

    private static void assertRows(String section, Predicate<Directive<?>> belongs, String position) {
        assertThat(FIRST_THREE_CELLS.matcher(section).results().map(MatchResult::group))
                .as(
                        "rows of docs/directives.md %s '%s': add those not found; remove those not expected",
                        position, INERT_HEADING.strip())
                .containsExactlyInAnyOrderElementsOf(Directives.all().values().stream()
                        .distinct()
                        .filter(belongs)
                        .map(DirectivesPageTest::row)
                        .toList());
    }

    private static <T> String row(Directive<T> directive) {
        String alias = directive.alias() == null ? "" : ", `" + directive.alias() + "`";
        String value = directive.render(directive.defaultValue());
        String change = switch (directive.change()) {
            case LIVE -> "yes";
            case START -> "no";
            case PROTECTED -> "protected";
        };
        return "| `%s`%s | `%s` | %s |".formatted(directive.name(), alias, value.isEmpty() ? "\"\"" : value, change);
    }
}
