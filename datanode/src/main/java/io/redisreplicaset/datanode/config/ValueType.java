package io.redisreplicaset.datanode.config;

import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.datanode.text.DecimalText;
import io.redisreplicaset.datanode.text.FloatText;
import io.redisreplicaset.datanode.text.LosslessUtf8;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.OptionalLong;

/// Parses a directive's arguments into a value, and formats the value as text.
///
/// @param <T> the type of the value
public interface ValueType<T> {
    /// @param words the arguments, at least as many as the directive requires
    /// @throws ConfigException the arguments are not a valid value
    T parse(List<String> words) throws ConfigException;

    /// The value as `CONFIG GET` shows it.
    default String render(T value) {
        return value.toString();
    }

    /// Whether the directive accepts more than one argument.
    default boolean takesManyWords() {
        return false;
    }

    /// A type whose directive accepts more than one argument.
    interface ManyWords<T> extends ValueType<T> {
        @Override
        default boolean takesManyWords() {
            return true;
        }
    }

    /// `yes` or `no`.
    record YesNo() implements ValueType<Boolean> {
        @Override
        public Boolean parse(List<String> words) throws ConfigException {
            return switch (Ascii.lowerCase(words.getFirst())) {
                case "yes" -> true;
                case "no" -> false;
                default -> throw new ConfigException("argument must be 'yes' or 'no'");
            };
        }

        @Override
        public String render(Boolean value) {
            return value ? "yes" : "no";
        }
    }

    /// An integer within inclusive bounds.
    record IntegerRange(long min, long max) implements ValueType<Long> {
        @Override
        public Long parse(List<String> words) throws ConfigException {
            byte[] text = words.getFirst().getBytes(StandardCharsets.UTF_8);
            if (!DecimalText.isLong(text, 0, text.length)) {
                throw new ConfigException("argument couldn't be parsed into an integer");
            }
            return inRange(DecimalText.parse(text, 0, text.length), min, max);
        }
    }

    /// A number between 0 and 1, both exclusive. A value above `cap` is lowered to it.
    record Probability(double cap) implements ValueType<Double> {
        @Override
        public Double parse(List<String> words) throws ConfigException {
            double value = FloatText.parse(words.getFirst().getBytes(StandardCharsets.UTF_8));
            if (!(value > 0 && value < 1)) {
                throw new ConfigException("argument must be a number between 0 and 1 exclusive");
            }
            return Math.min(value, cap);
        }

        @Override
        public String render(Double value) {
            return FloatText.text(value);
        }
    }

    /// A byte count: `64`, `64k` (x 1000) or `64kb` (x 1024), and likewise `m`, `mb`, `g` and `gb`.
    record Memory(long min, long max) implements ValueType<Long> {
        @Override
        public Long parse(List<String> words) throws ConfigException {
            return inRange(bytes(words.getFirst()), min, max);
        }
    }

    /// A byte count; `off`, which is 0; or `auto`, which is the empty value.
    record MemoryOrAuto(long max) implements ValueType<OptionalLong> {
        @Override
        public OptionalLong parse(List<String> words) throws ConfigException {
            String word = words.getFirst();
            return switch (Ascii.lowerCase(word)) {
                case "auto" -> OptionalLong.empty();
                case "off" -> OptionalLong.of(0);
                default -> {
                    if (!word.matches("[0-9].*")) {
                        throw new ConfigException("argument must be a memory value, 'auto' or 'off'");
                    }
                    yield OptionalLong.of(inRange(bytes(word), 0, max));
                }
            };
        }

        @Override
        public String render(OptionalLong value) {
            return value.isPresent() ? Long.toString(value.getAsLong()) : "auto";
        }
    }

    /// One of a fixed list of keywords.
    ///
    /// @param laterWords keywords of versions after Redis 7.0, which the error message omits to match Redis 7.0's
    record Choice(List<String> words, List<String> laterWords) implements ValueType<String> {
        public Choice {
            words = List.copyOf(words);
            laterWords = List.copyOf(laterWords);
        }

        public Choice(List<String> words) {
            this(words, List.of());
        }

        @Override
        public String parse(List<String> given) throws ConfigException {
            String word = Ascii.lowerCase(given.getFirst());
            if (!words.contains(word) && !laterWords.contains(word)) {
                throw new ConfigException("argument(s) must be one of the following: " + String.join(", ", words));
            }
            return word;
        }
    }

    /// A Redis option of which this server supports only one value.
    ///
    /// @param why the reason given in the error for any other value
    record Only(String supported, String why) implements ValueType<String> {
        @Override
        public String parse(List<String> given) throws ConfigException {
            if (!given.getFirst().equalsIgnoreCase(supported)) {
                throw new ConfigException("argument must be '" + supported + "': " + why);
            }
            return supported;
        }
    }

    /// A single argument in UTF-8, such as a path or a host name, which Java cannot pass to the OS as raw bytes.
    record Text() implements ValueType<String> {
        @Override
        public String parse(List<String> words) throws ConfigException {
            if (LosslessUtf8.hasRawBytes(words.getFirst())) {
                throw new ConfigException("argument must be valid UTF-8");
            }
            return words.getFirst();
        }
    }

    /// A single argument of any bytes, such as a password, as [LosslessUtf8].
    record Binary() implements ValueType<String> {
        @Override
        public String parse(List<String> words) {
            return words.getFirst();
        }
    }

    /// A file or directory name, without a path.
    record FileName() implements ValueType<String> {
        @Override
        public String parse(List<String> words) throws ConfigException {
            String name = new Text().parse(words);
            if (!name.matches("[^/\\\\\\x00]+") || name.equals(".") || name.equals("..")) {
                throw new ConfigException("argument must be a name, not a path");
            }
            return name;
        }
    }

    /// A possibly empty list of strings.
    record Words() implements ManyWords<List<String>> {
        @Override
        public List<String> parse(List<String> words) {
            // Split on whitespace, because CONFIG SET passes the whole list as one string. The config file passes
            // separate arguments.
            return words.stream()
                    .flatMap(word -> List.of(word.trim().split("\\s+", -1)).stream())
                    .filter(word -> !word.isEmpty())
                    .toList();
        }

        @Override
        public String render(List<String> value) {
            return String.join(" ", value);
        }
    }

    private static long inRange(long value, long min, long max) throws ConfigException {
        if (value != min && min == max) {
            throw new ConfigException("this release supports only " + min + ", got " + value);
        }
        if (value < min || value > max) {
            throw new ConfigException("argument must be between " + min + " and " + max + " inclusive");
        }
        return value;
    }

    /// Parses an integer that is part of a value.
    ///
    /// @throws ConfigException with `error` as its text, if the word is not an integer from `min` to `max`
    static long integer(String word, long min, long max, String error) throws ConfigException {
        try {
            return inRange(Long.parseLong(word), min, max);
        } catch (NumberFormatException | ConfigException _) {
            throw new ConfigException(error);
        }
    }

    /// Parses a memory size, such as `100mb`, into bytes.
    ///
    /// @throws ConfigException the text is not a valid byte count
    static long bytes(String word) throws ConfigException {
        String lower = Ascii.lowerCase(word);
        int digits = 0;
        while (digits < lower.length() && Character.isDigit(lower.charAt(digits))) {
            digits++;
        }
        long unit = switch (lower.substring(digits)) {
            case "", "b" -> 1L;
            case "k" -> 1000L;
            case "kb" -> 1024L;
            case "m" -> 1000_000L;
            case "mb" -> 1024L * 1024;
            case "g" -> 1000_000_000L;
            case "gb" -> 1024L * 1024 * 1024;
            case "ki", "kib", "mi", "mib", "gi", "gib" ->
                throw new ConfigException("argument must be a memory value: write " + word + " as "
                        + lower.substring(0, digits + 1) + "b");
            default -> throw new ConfigException("argument must be a memory value" + adviceForHumanSize(word));
        };
        try {
            return Math.multiplyExact(Long.parseLong(lower.substring(0, digits)), unit);
        } catch (NumberFormatException | ArithmeticException notBytes) {
            throw new ConfigException("argument must be a memory value");
        }
    }

    /// Advises on a size as INFO prints it, such as `1.50G`. It is not accepted, because its unit is 1024-based, unlike
    /// the `g` of a directive.
    private static String adviceForHumanSize(String word) {
        if (!word.matches("[0-9]{1,4}\\.[0-9]{2}[KMGT]")) {
            return "";
        }
        int last = word.length() - 1;
        double bytes =
                Double.parseDouble(word.substring(0, last)) * Math.pow(1024, "KMGT".indexOf(word.charAt(last)) + 1);
        return ": write " + word + " as " + Math.round(bytes);
    }
}
