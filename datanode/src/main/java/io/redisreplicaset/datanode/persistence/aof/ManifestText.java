package io.redisreplicaset.datanode.persistence.aof;

import io.redisreplicaset.datanode.persistence.aof.Manifest.Part;
import io.redisreplicaset.datanode.text.QuotedWords;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// The text format of a [Manifest]: one line per file, `file NAME seq 3 type b`. The type is `b` for base, `i` for
/// incremental and `h` for a superseded file. Unknown keys are ignored.
///
/// Error messages start with the phrases that tools look for in Redis's log.
public final class ManifestText {
    private static final int MAX_LINE_CHARS = 1024;
    private static final String INVALID = "Invalid AOF manifest file format";

    private Optional<Part> base = Optional.empty();
    private final List<Part> increments = new ArrayList<>();
    private final List<Part> replaced = new ArrayList<>();
    private int lineNumber;

    private ManifestText() {}

    public static String render(Manifest manifest) {
        StringBuilder text = new StringBuilder();
        manifest.base().ifPresent(part -> text.append(line(part, 'b')));
        manifest.replaced().forEach(part -> text.append(line(part, 'h')));
        manifest.increments().forEach(part -> text.append(line(part, 'i')));
        return text.toString();
    }

    private static String line(Part part, char type) {
        return "file " + quoted(part.name()) + " seq " + part.sequence() + " type " + type + "\n";
    }

    private static String quoted(String name) {
        if (name.matches("[!-~&&[^\"'\\\\]]+")) {
            return name;
        }
        StringBuilder text = new StringBuilder("\"");
        for (byte next : name.getBytes(StandardCharsets.UTF_8)) {
            switch (next) {
                case '"', '\\' -> text.append('\\').append((char) next);
                case '\n' -> text.append("\\n");
                default ->
                    text.append(next < ' ' ? "\\x" + HexFormat.of().toHexDigits(next) : Character.toString(next));
            }
        }
        return text.append('"').toString();
    }

    public static Manifest parse(String text) throws AofFormatException {
        ManifestText read = new ManifestText();
        for (String line : text.lines().toList()) {
            read.take(line);
        }
        Manifest manifest = new Manifest(read.base, read.increments, read.replaced);
        if (manifest.parts().isEmpty()) {
            throw read.refusal("Found an empty AOF manifest", "a base or incremental file", "the end");
        }
        if (!text.endsWith("\n")) {
            throw read.refusal(INVALID, "a newline", "the end of the file");
        }
        return manifest;
    }

    private void take(String line) throws AofFormatException {
        lineNumber++;
        if (line.startsWith("#")) {
            return;
        }
        Map<String, String> values = valuesOf(line);
        String name = values.getOrDefault("file", "");
        String sequence = values.getOrDefault("seq", "");
        if (!name.matches("[^/\\\\\\x00]+") || !sequence.matches("[1-9]\\d{0,17}") || !values.containsKey("type")) {
            throw refusal(INVALID, "file (a name without a directory), seq and type", "'" + line + "'");
        }
        add(new Part(name, Long.parseLong(sequence)), values.getOrDefault("type", ""));
    }

    private Map<String, String> valuesOf(String line) throws AofFormatException {
        if (line.length() > MAX_LINE_CHARS) {
            throw refusal(
                    "The AOF manifest file contains too long line",
                    "at most " + MAX_LINE_CHARS + " characters",
                    line.length());
        }
        List<String> words;
        try {
            words = QuotedWords.split(line);
        } catch (IllegalArgumentException _) {
            throw refusal(INVALID, "balanced quotes", "'" + line + "'");
        }
        if (words.size() % 2 != 0) {
            throw refusal(INVALID, "a value for each key", "'" + line + "'");
        }
        Map<String, String> values = new HashMap<>();
        for (int i = 0; i < words.size(); i += 2) {
            values.put(words.get(i).toLowerCase(Locale.ROOT), words.get(i + 1));
        }
        return values;
    }

    private void add(Part part, String type) throws AofFormatException {
        switch (type) {
            case "b" -> {
                if (base.isPresent()) {
                    throw refusal("Found duplicate base file information", "one base", "also " + part.name());
                }
                base = Optional.of(part);
            }
            case "i" -> {
                long last = increments.isEmpty() ? 0 : increments.getLast().sequence();
                if (part.sequence() <= last) {
                    throw refusal("Found a non-monotonic sequence number", "more than " + last, part.sequence());
                }
                increments.add(part);
            }
            case "h" -> {
                // Reject a superseded file (type h) after an incremental one (type i). Valid manifests never have that
                // order, and one flipped bit turns i into h, which would drop a file's data.
                if (!increments.isEmpty()) {
                    throw refusal(INVALID, "type h files before type i files", part.name() + " after them");
                }
                replaced.add(part);
            }
            default -> throw refusal("Unknown AOF file type", "b, i or h", "'" + type + "'");
        }
    }

    private AofFormatException refusal(String phrase, String expected, Object got) {
        return new AofFormatException(phrase + " in line " + lineNumber + ": expected " + expected + ", got " + got);
    }
}
