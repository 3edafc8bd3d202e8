package io.redisreplicaset.operator.local;

import io.redisreplicaset.operator.api.Reason.Severity;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisShardedSet;
import io.redisreplicaset.operator.local.TerminalSize.Size;
import io.redisreplicaset.operator.topology.model.Action;
import java.io.PrintStream;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/// Shows the replica set and its nodes in a live table at the bottom of the terminal. Events scroll above it and remain
/// in the scrollback.
final class TerminalDisplay implements Display {
    private static final String CLEAR_BELOW = "\u001b[0J";
    private static final String YELLOW = "\u001b[33m";
    private static final String BOLD = "\u001b[1m";
    private static final String DIM = "\u001b[2m";
    private static final String PLAIN = "\u001b[0m";

    private final PrintStream out;
    private final InstantSource clock;
    private final ZoneId zone;
    private final Supplier<Size> size;
    private List<Line> table = List.of();
    private List<String> shown = List.of();
    private Size shownAt = Size.USUAL;

    /// One line of terminal output and its style.
    ///
    /// @param style an ANSI escape sequence, or empty
    private record Line(String style, String text) {
        String in(int columns) {
            // Truncate, because a wrapped line would break the next redraw.
            String cut = text.length() <= columns ? text : text.substring(0, Math.max(0, columns - 1)) + "…";
            return style.isEmpty() ? cut : style + cut + PLAIN;
        }
    }

    TerminalDisplay(PrintStream out, InstantSource clock, ZoneId zone, Supplier<Size> size) {
        this.out = out;
        this.clock = clock;
        this.zone = zone;
        this.size = size;
    }

    @Override
    public synchronized void printBanner(List<String> lines) {
        lines.forEach(out::println);
        out.flush();
    }

    @Override
    public synchronized void event(Action.Emit event) {
        String style = event.reason().severity() == Severity.NORMAL ? "" : YELLOW;
        draw(List.of(new Line(style, EventLine.of(event, clock.instant(), zone))));
    }

    @Override
    public synchronized void printLine(String line) {
        draw(List.of(new Line(DIM, line)));
    }

    @Override
    public synchronized void show(RedisReplicaSet set, List<String> nodeLines) {
        showTables(List.of(SetColumns.set(set, clock.instant()), nodeLines));
    }

    @Override
    public synchronized void show(RedisShardedSet set, List<String> shardLines) {
        showTables(List.of(ShardColumns.set(set), shardLines, ShardColumns.migrations(set)));
    }

    /// Shows the tables that have a row below their header.
    private void showTables(List<List<String>> tables) {
        List<Line> lines = new ArrayList<>();
        for (List<String> rows : tables) {
            if (rows.size() > 1) {
                lines.add(new Line("", ""));
                lines.add(new Line(BOLD, rows.getFirst()));
                rows.stream().skip(1).forEach(row -> lines.add(new Line("", row)));
            }
        }
        table = lines;
        draw(List.of());
    }

    @Override
    public synchronized void end() {
        table = List.of();
        draw(List.of());
    }

    /// Redraws the live table, unless there is nothing new to show.
    ///
    /// @param above lines printed permanently above the table; they are not truncated
    private void draw(List<Line> above) {
        Size now = size.get();
        List<String> next = fitting(now);
        if (above.isEmpty() && next.equals(shown)) {
            return;
        }
        StringBuilder text = new StringBuilder();
        // Overwrite the old table, unless a terminal resize has moved its lines; in that case draw below it.
        if (!shown.isEmpty() && now.equals(shownAt)) {
            text.append("\u001b[").append(shown.size()).append('A');
        }
        text.append('\r').append(CLEAR_BELOW);
        above.forEach(line -> text.append(line.in(Integer.MAX_VALUE)).append('\n'));
        next.forEach(line -> text.append(line).append('\n'));
        out.print(text);
        out.flush();
        shown = next;
        shownAt = now;
    }

    /// Truncates the table to the terminal's size, because lines that scroll off the screen cannot be redrawn.
    private List<String> fitting(Size now) {
        int maxLines = Math.max(1, now.rows() - 1);
        List<Line> fitting = table.size() <= maxLines ? table : new ArrayList<>(table.subList(0, maxLines));
        if (table.size() > maxLines) {
            fitting.set(maxLines - 1, new Line(DIM, "… " + (table.size() - maxLines + 1) + " more lines"));
        }
        return fitting.stream().map(line -> line.in(now.columns())).toList();
    }

    @Override
    public boolean isBroken() {
        return out.checkError();
    }
}
