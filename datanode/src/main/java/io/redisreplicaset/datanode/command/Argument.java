package io.redisreplicaset.datanode.command;

import java.util.List;

/// One argument of a command, as COMMAND DOCS tells of it. Commands write theirs in one line, with blanks between:
///
/// ```
///   member    'ip:port'     a string; a name in quotes may have any signs
///   count:integer           another type: double, unix-time, pattern
///   key    source:key       a key; destination:key1 is one of the command's second key spec
///   NX     '*'=auto:token   a word that stands for itself; the same, with a name of its own
///   COUNT=count:integer     an argument behind a word
///   limit(offset count)     a block: all of these
///   where(LEFT|RIGHT)       one of these
///   GET@6.2.0               younger than its command; id@2.8.0~7.0.0 is deprecated as well
///   member...               once or more; GET=pattern...! repeats the word too
///   [member]                optional
/// ```
///
/// @param keySpec which key spec of the command finds it; negative for what is no key
/// @param token the word before it; empty where there is none, as are the two versions
/// @param flags `optional`, `multiple`, `multiple_token`
public record Argument(
        String name,
        String type,
        int keySpec,
        String token,
        String since,
        String deprecatedSince,
        List<String> flags,
        List<Argument> parts) {

    public Argument {
        flags = List.copyOf(flags);
        parts = List.copyOf(parts);
    }

    /// @throws IllegalStateException the line is not as shown above
    public static List<Argument> parse(String syntax) {
        return new ArgumentParser(syntax).all();
    }
}
