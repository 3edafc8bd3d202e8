package io.redisreplicaset.datanode.command;

import io.redisreplicaset.datanode.config.ConfigException;
import io.redisreplicaset.datanode.config.Directive;
import io.redisreplicaset.datanode.config.Settings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The tables of `docs/member-commands.md`, and the checklist of everything that a member leaves unchanged.
public final class MemberCommandsPage {
    static final Path PAGE = Path.of("../docs/member-commands.md");
    static final Path CHECKLIST = Path.of("src/test/resources/command/unchanged-on-members.md");

    private static final Pattern CODE = Pattern.compile("`([^`]+)`");
    private static final List<String> SOME_VALUES = List.of(
            "yes,no,2,2000,2mb,1 2,1 2 3,now,warning,allkeys-lru,allchannels,swapdb,relaxed,panic,KEA,members,0.1"
                    .split(","));

    /// The headings of the page.
    public enum Decision {
        REFUSED,
        LIMITED,
        ADAPTED,
        UNCHANGED
    }

    /// @param names commands in upper case, directives in lower case, and Lua functions as `redis.name`
    /// @param examples requests that a member refuses; only [Decision#LIMITED] has them
    public record Row(Decision decision, List<String> names, String reason, List<String> examples) {}

    private MemberCommandsPage() {}

    public static List<Row> rows() {
        return Stream.concat(rows(PAGE).stream(), rows(CHECKLIST).stream()).toList();
    }

    static List<Row> rows(Path file) {
        List<Row> rows = new ArrayList<>();
        Decision decision = Decision.REFUSED;
        for (String line : lines(file)) {
            if (line.startsWith("## ")) {
                decision = Decision.valueOf(line.substring(3).toUpperCase(Locale.ROOT));
            } else if (line.startsWith("| `")) {
                String[] cells = line.split("\\|", -1);
                List<String> examples = decision == Decision.LIMITED ? codes(cells[3]) : List.of();
                rows.add(new Row(decision, codes(cells[1]), cells[2].strip(), examples));
            }
        }
        return rows;
    }

    public static List<String> names(Decision decision) {
        return rows().stream()
                .filter(row -> row.decision() == decision)
                .flatMap(row -> row.names().stream())
                .toList();
    }

    /// A valid value of a directive that is not its default.
    public static String otherValue(Directive<?> directive) {
        return SOME_VALUES.stream()
                .filter(value -> isOtherValue(directive, value))
                .findFirst()
                .orElseThrow(() -> new AssertionError("add a value for " + directive + " to SOME_VALUES"));
    }

    private static boolean isOtherValue(Directive<?> directive, String value) {
        Settings settings = new Settings();
        try {
            settings.apply(settings.check(directive, List.of(value)));
        } catch (ConfigException _) {
            return false;
        }
        return !settings.isDefault(directive);
    }

    private static List<String> codes(String cell) {
        return CODE.matcher(cell).results().map(found -> found.group(1)).toList();
    }

    private static List<String> lines(Path file) {
        try {
            return Files.readAllLines(file);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
