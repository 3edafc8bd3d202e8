package io.redisreplicaset.datanode.script;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Set;

/// A script's shebang line, which declares its flags: `#!lua flags=no-writes,allow-stale`.
///
/// @param body the remaining source, starting at that line's newline to preserve line numbers
@SuppressWarnings("ArrayRecordComponent") // an array field is safe, since equals() is never called
record Shebang(boolean isPresent, Set<ScriptFlag> flags, byte[] body) {
    private static final String BEGINNING = "#!";
    private static final String FLAGS = "flags=";

    static Shebang of(byte[] source) {
        if (source.length < 2 || source[0] != '#' || source[1] != '!') {
            return new Shebang(false, Set.of(), source);
        }
        int end = 0;
        while (end < source.length && source[end] != '\n') {
            end++;
        }
        if (end == source.length) {
            throw new ScriptFailure("ERR Invalid script shebang");
        }
        String[] words =
                new String(source, 0, end, StandardCharsets.UTF_8).strip().split("\\s+");
        if (!words[0].equals(BEGINNING + "lua")) {
            throw new ScriptFailure("ERR Unexpected engine in script shebang: " + words[0]);
        }
        Set<ScriptFlag> flags = EnumSet.noneOf(ScriptFlag.class);
        for (String option : Arrays.asList(words).subList(1, words.length)) {
            if (!option.startsWith(FLAGS)) {
                throw new ScriptFailure("ERR Unknown lua shebang option: " + option);
            }
            readFlags(option.substring(FLAGS.length()), flags);
        }
        return new Shebang(true, flags, Arrays.copyOfRange(source, end, source.length));
    }

    private static void readFlags(String names, Set<ScriptFlag> flags) {
        if (names.isEmpty()) {
            return;
        }
        for (String name : names.split(",", -1)) {
            ScriptFlag flag = ScriptFlag.named(name);
            if (flag == null) {
                throw new ScriptFailure("ERR Unexpected flag in script shebang: " + name);
            }
            flags.add(flag);
        }
    }
}
