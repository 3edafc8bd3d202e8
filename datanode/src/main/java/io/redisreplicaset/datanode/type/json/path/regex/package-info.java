/// Regular expressions for the `=~` operator of path filters, in the syntax of Rust's `regex` crate, which Redis uses.
///
/// [RegexParser] builds a [Term], [Program] compiles that to an NFA, and [Regex] follows all of its states at once. A
/// search costs at most the length of the text times the size of the program, and reports its steps to the command's
/// time limit.
///
/// # Why no library
///
/// A filter selects what a write changes, so a pattern must match the same strings as in Redis.
///
/// - `java.util.regex` backtracks, so a client could make it run for hours or overflow the stack.
/// - RE2/J 1.7 does not backtrack, but silently matches other strings: its `\w`, `\d`, `\s` and `\b` know only ASCII,
///   and it misreads `[a-z&&[^b]]` and `\<`. It also refuses `(?x)` and `a{1001}`, and does not bound its program:
///   compiling `((a{1000}){1000}){1000}` exhausts a heap of 256 MiB. Translating and measuring a pattern for it would
///   still take the parser, which is most of this package.
@NullMarked
package io.redisreplicaset.datanode.type.json.path.regex;

import org.jspecify.annotations.NullMarked;
