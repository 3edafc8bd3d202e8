package io.redisreplicaset.datanode.config;

import io.redisreplicaset.datanode.text.LosslessUtf8;
import io.redisreplicaset.datanode.text.QuotedWords;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Parses and quotes `redis.conf` text: directive lines, blank lines and `#` comments.
///
/// A file may hold any bytes, so all strings here are [LosslessUtf8].
public final class ConfigText {
    private static final String BYTE_ORDER_MARK = "\uFEFF";

    /// One directive line, with its source and line number.
    public record Line(String source, int number, List<String> words) {
        public Line {
            words = List.copyOf(words);
        }

        public String name() {
            return words.getFirst();
        }

        public List<String> arguments() {
            return words.subList(1, words.size());
        }

        /// Whether the line defines an ACL user: `user alice on …`.
        public boolean isUser() {
            return name().equalsIgnoreCase("user");
        }

        public boolean isOfSentinel() {
            return name().equalsIgnoreCase("sentinel");
        }

        public boolean mayHoldPassword() {
            Directive<?> directive = Directives.find(name());
            return isUser() || isOfSentinel() || (directive != null && directive.isSecret());
        }

        /// Describes this config line for an error message: where it came from, and its text. Values from the
        /// command line are shown in quotes, because they may contain spaces.
        public String location() {
            String what = number > 0
                    ? String.join(" ", words)
                    : name()
                            + arguments().stream()
                                    .map(word -> " \"" + word + "\"")
                                    .collect(Collectors.joining());
            return ConfigText.location(source, number, what);
        }

        /// The line's location and directive name, for error messages, with the password redacted.
        public String redactedLocation() {
            return ConfigText.location(source, number, name() + " (redacted)");
        }
    }

    private ConfigText() {}

    /// The lines of a file, without the byte order mark that some editors add.
    public static List<String> lines(byte[] file) {
        String text = LosslessUtf8.decode(file);
        return text.substring(text.startsWith(BYTE_ORDER_MARK) ? 1 : 0).lines().toList();
    }

    /// Splits a line into words and resolves their quotes and escapes.
    ///
    /// @throws IllegalArgumentException a quote is not closed
    public static List<String> split(String line) {
        byte[] bytes = LosslessUtf8.encode(line);
        return QuotedWords.split(bytes, 0, bytes.length).stream()
                .map(LosslessUtf8::decode)
                .toList();
    }

    /// The settings of a text, in order.
    ///
    /// @throws ConfigException a quote is not closed; the message names the line
    public static List<Line> parse(String source, List<String> lines) throws ConfigException {
        List<Line> settings = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            String text = lines.get(i).trim();
            if (text.isEmpty() || text.startsWith("#")) {
                continue;
            }
            settings.add(new Line(source, i + 1, words(source, i + 1, text)));
        }
        return settings;
    }

    /// Parses one line of a config file. Returns empty if the line is blank, is a comment, or has an unclosed quote.
    public static Optional<Line> setting(String text) {
        try {
            return parse("file", List.of(text)).stream().findFirst();
        } catch (ConfigException _) {
            return Optional.empty();
        }
    }

    private static List<String> words(String source, int number, String text) throws ConfigException {
        try {
            return split(text);
        } catch (IllegalArgumentException unbalanced) {
            // Report only the directive name: its arguments may contain a password.
            String name = text.split("\\s", 2)[0];
            throw new ConfigException(location(source, number, name + " ...") + ": " + unbalanced.getMessage());
        }
    }

    private static String location(String source, int number, String what) {
        return source + (number == 0 ? "" : " line " + number) + ": '" + what + "'";
    }

    /// Quotes and escapes a value if needed, so that it parses back unchanged from a config file.
    public static String quoted(String value) {
        boolean isPlain = !value.isEmpty()
                && value.chars().allMatch(c -> c > ' ' && c < 127 && c != '"' && c != '\'' && c != '\\' && c != '#');
        if (isPlain) {
            return value;
        }
        StringBuilder text = new StringBuilder("\"");
        for (int i = 0; i < value.length(); i++) {
            char c = value.charAt(i);
            switch (c) {
                case '"', '\\' -> text.append('\\').append(c);
                case '\n' -> text.append("\\n");
                case '\r' -> text.append("\\r");
                case '\0' -> text.append("\\x00");
                case '\t' -> text.append("\\t");
                default -> {
                    if (LosslessUtf8.isRawByte(value, i)) {
                        text.append("\\x").append(HexFormat.of().toHexDigits((byte) c));
                    } else {
                        text.append(c);
                    }
                }
            }
        }
        return text.append('"').toString();
    }
}
