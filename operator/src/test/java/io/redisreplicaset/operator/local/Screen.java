package io.redisreplicaset.operator.local;

import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/// A minimal terminal emulator for checking output that is redrawn in place. Colours are ignored.
final class Screen extends OutputStream {
    private final int rows;
    private final int columns;

    /// All lines since the start. The last `rows` of them are visible.
    private final List<StringBuilder> lines = new ArrayList<>(List.of(new StringBuilder()));

    private final List<Byte> pending = new ArrayList<>();
    private int row;
    private int column;

    Screen(int rows, int columns) {
        this.rows = rows;
        this.columns = columns;
    }

    @Override
    public void write(int octet) {
        pending.add((byte) octet);
    }

    @Override
    public void flush() {
        byte[] bytes = new byte[pending.size()];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = pending.get(i);
        }
        pending.clear();
        show(new String(bytes, StandardCharsets.UTF_8));
    }

    private void show(String text) {
        int at = 0;
        while (at < text.length()) {
            char next = text.charAt(at);
            switch (next) {
                case '\u001b' -> {
                    int end = at + 2;
                    while (!Character.isLetter(text.charAt(end))) {
                        end++;
                    }
                    escape(text.substring(at + 2, end), text.charAt(end));
                    at = end;
                }
                case '\n' -> {
                    column = 0;
                    down();
                }
                case '\r' -> column = 0;
                default -> put(next);
            }
            at++;
        }
    }

    private void escape(String number, char command) {
        switch (command) {
            case 'A' -> row = Math.max(top(), row - Integer.parseInt(number));
            case 'J' -> {
                lines.get(row).setLength(column);
                lines.subList(row + 1, lines.size()).clear();
            }
            case 'm' -> {}
            default -> throw new IllegalArgumentException("what does ESC[" + number + command + " do?");
        }
    }

    private void put(char next) {
        if (column == columns) {
            column = 0;
            down();
        }
        StringBuilder line = lines.get(row);
        while (line.length() <= column) {
            line.append(' ');
        }
        line.setCharAt(column++, next);
    }

    private void down() {
        row++;
        if (row == lines.size()) {
            lines.add(new StringBuilder());
        }
    }

    /// The index of the first visible line. The cursor cannot move above it into the scrollback.
    private int top() {
        return Math.max(0, lines.size() - rows);
    }

    List<String> all() {
        return lines.stream().map(line -> line.toString().stripTrailing()).toList();
    }

    List<String> visibleLines() {
        return all().subList(top(), lines.size());
    }
}
