package io.redisreplicaset.datanode.script;

import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.datanode.text.QuotedWords;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The first line of a function library: `#!lua name=mylib`.
///
/// @param body the remaining source, starting at that line's newline to preserve line numbers
@SuppressWarnings("ArrayRecordComponent") // never compared with equals
record LibraryShebang(String name, byte[] body) {
    private static final String BEGINNING = "#!";
    private static final String NAME = "name=";
    private static final String WRONG_NAME = "ERR Library names can only contain letters, numbers, or underscores(_)"
            + " and must be at least one character long";

    /// Parses the shebang line of a library's source.
    ///
    /// @throws ScriptFailure if the shebang is missing or invalid
    static LibraryShebang of(byte[] source) {
        if (source.length < BEGINNING.length() || source[0] != '#' || source[1] != '!') {
            throw new ScriptFailure("ERR Missing library metadata");
        }
        int end = 0;
        while (end < source.length && source[end] != '\n') {
            end++;
        }
        List<String> words = end == source.length ? List.of() : words(source, end);
        if (words.isEmpty()) {
            throw new ScriptFailure("ERR Invalid library metadata");
        }
        String name = name(words.subList(1, words.size()));
        if (name == null) {
            throw new ScriptFailure("ERR Library name was not given");
        }
        requireName(name);
        String engine = words.getFirst().substring(BEGINNING.length());
        if (!engine.equalsIgnoreCase("lua")) {
            throw new ScriptFailure("ERR Engine '" + engine + "' not found");
        }
        return new LibraryShebang(name, Arrays.copyOfRange(source, end, source.length));
    }

    private static List<String> words(byte[] source, int end) {
        try {
            return QuotedWords.split(source, 0, end).stream()
                    .map(word -> new String(word, StandardCharsets.UTF_8))
                    .toList();
        } catch (IllegalArgumentException _) {
            return List.of();
        }
    }

    private static @Nullable String name(List<String> options) {
        String name = null;
        for (String option : options) {
            if (!Ascii.lowerCase(option).startsWith(NAME)) {
                throw new ScriptFailure("ERR Invalid metadata value given: " + option);
            }
            if (name != null) {
                throw new ScriptFailure("ERR Invalid metadata value, name argument was given multiple times");
            }
            name = option.substring(NAME.length());
        }
        return name;
    }

    /// Validates a library or function name. Both have the same rule and error message.
    ///
    /// @throws ScriptFailure if the name is invalid
    static void requireName(String name) {
        boolean isRight = !name.isEmpty() && name.chars().allMatch(LibraryShebang::isNameCharacter);
        if (!isRight) {
            throw new ScriptFailure(WRONG_NAME);
        }
    }

    private static boolean isNameCharacter(int c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_';
    }
}
