package io.redisreplicaset.operator.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.CommittedFile;
import io.redisreplicaset.operator.cluster.RecoveryCell.Fault;
import io.redisreplicaset.operator.cluster.RecoveryCell.Setup;
import io.redisreplicaset.operator.cluster.RecoveryCell.Victims;
import io.redisreplicaset.operator.cluster.RecoveryOutcome.Loss;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Reads the expected outcomes from the recovery table in `docs/durability.md`.
final class RecoveryTable {
    private static final CommittedFile PAGE = new CommittedFile("docs/durability.md");
    private static final String HEADER = "| fault | members |";
    private static final String BLOCKED = "`Blocked`, ";
    private static final String NOT_APPLICABLE = "n/a";
    private static final int FIRST_SETUP_COLUMN = 2;

    private RecoveryTable() {}

    static List<RecoveryCell> cells() {
        List<List<String>> rows = PAGE.text()
                .lines()
                .dropWhile(line -> !line.startsWith(HEADER))
                .takeWhile(line -> line.startsWith("|"))
                .filter(line -> !line.startsWith("|-"))
                .map(line -> Stream.of(line.substring(1).split("\\|"))
                        .map(String::strip)
                        .toList())
                .toList();
        assertThat(rows).as("the table '%s' in %s", HEADER, PAGE.pathFromRoot()).isNotEmpty();
        List<String> headings = rows.getFirst();
        List<RecoveryCell> cells = new ArrayList<>();
        for (int column = FIRST_SETUP_COLUMN; column < headings.size(); column++) {
            for (List<String> row : rows.subList(1, rows.size())) {
                if (!row.get(column).equals(NOT_APPLICABLE)) {
                    cells.add(new RecoveryCell(
                            constant(Setup.values(), headings.get(column)),
                            constant(Fault.values(), row.get(0)),
                            constant(Victims.values(), row.get(1)),
                            Stream.of(row.get(column).split("; or "))
                                    .map(RecoveryTable::outcome)
                                    .toList()));
                }
            }
        }
        return cells;
    }

    /// @param patterns cell names separated by commas, with `*` as a wildcard. Each must match a cell
    static List<RecoveryCell> select(String patterns) {
        List<RecoveryCell> cells = cells();
        return Stream.of(patterns.split(",", -1))
                .flatMap(pattern -> matching(cells, pattern.strip()).stream())
                .distinct()
                .toList();
    }

    private static List<RecoveryCell> matching(List<RecoveryCell> cells, String pattern) {
        String regex = Stream.of(pattern.split("\\*", -1)).map(Pattern::quote).collect(Collectors.joining(".*"));
        List<RecoveryCell> matches =
                cells.stream().filter(cell -> cell.name().matches(regex)).toList();
        if (matches.isEmpty()) {
            throw new IllegalArgumentException("'" + pattern + "' matches none of the cells "
                    + cells.stream().map(RecoveryCell::name).toList());
        }
        return matches;
    }

    private static RecoveryOutcome outcome(String text) {
        Loss loss = constant(Loss.values(), text.replace(BLOCKED, ""));
        return new RecoveryOutcome(text.startsWith(BLOCKED), loss, loss != Loss.NOTHING);
    }

    private static <E extends Enum<E>> E constant(E[] constants, String text) {
        return Stream.of(constants)
                .filter(each -> RecoveryCell.slug(each.name()).equals(RecoveryCell.slug(text)))
                .findFirst()
                .orElseThrow(() -> new AssertionError(
                        PAGE.pathFromRoot() + ": expected one of " + List.of(constants) + ", got '" + text + "'"));
    }
}
