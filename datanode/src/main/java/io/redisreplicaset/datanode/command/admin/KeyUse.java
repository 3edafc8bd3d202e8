package io.redisreplicaset.datanode.command.admin;

import java.util.List;

/// Where some of a command's keys are, as clients are told, and what becomes of them. The node itself finds keys by
/// [io.redisreplicaset.datanode.command.KeySpec] alone.
///
/// @param flags such as `RO` and `access`
/// @param begin `index 1`, or `keyword STREAMS 1`: where to look; `unknown` where a client has to ask
/// @param find `range 0 1 0` or `keynum 0 1 1`: what to take from there
record KeyUse(List<String> flags, List<String> begin, List<String> find) {
    private static final String NO_KEY = "not_key";
    private static final String INCOMPLETE = "incomplete";

    static KeyUse of(CommandManual.Line line) {
        return new KeyUse(words(line.field(1)), words(line.field(2)), words(line.field(3)));
    }

    private static List<String> words(String text) {
        return List.of(text.split(" "));
    }

    /// Whether it is only routed like a key, as the name of a shard channel is.
    boolean isNoKey() {
        return flags.contains(NO_KEY);
    }

    /// What becomes of a key that was found: the flags without those that speak of this rule.
    List<String> flagsOfKey() {
        return flags.stream().filter(flag -> !flag.equals(INCOMPLETE)).toList();
    }

    static int number(List<String> words, int index) {
        return Integer.parseInt(words.get(index));
    }
}
