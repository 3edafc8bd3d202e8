package io.redisreplicaset.datanode.command.spec;

import java.util.List;

/// A command argument, as reported by COMMAND DOCS. Commands declare theirs in this notation, separated by spaces:
///
/// ```
///   member    'ip:port'     a string; a quoted name may contain any characters
///   addr/'ip:port'          a name, and a different text that clients display
///   count:integer           another type: double, unix-time, pattern
///   key    source:key       a key; destination:key1 belongs to the command's second key spec
///   NX     '*'=auto:token   a pure token; a pure token with a separate name
///   COUNT=count:integer     an argument preceded by a token
///   limit(offset count)     a block: all of these
///   where(LEFT|RIGHT)       one of these
///   GET@6.2.0               added after its command; id@2.8.0~7.0.0 is also deprecated
///   member...               one or more; GET=pattern...! repeats the token too
///   [member]                optional
/// ```
///
/// @param displayText empty for a block or a choice
/// @param keySpec the index of its key spec; negative if it is not a key
/// @param token the preceding keyword; empty if absent, as are the two versions
/// @param flags `optional`, `multiple`, `multiple_token`
public record Argument(
        String name,
        String displayText,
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

    /// Parses a command's declaration of its arguments.
    ///
    /// @throws IllegalStateException if `syntax` does not follow the notation in the class comment
    public static List<Argument> parse(String syntax) {
        return new ArgumentParser(syntax).all();
    }
}
