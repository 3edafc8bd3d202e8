/// Regular expressions for the `=~` operator of path filters, in the syntax of Rust's `regex` crate, which Redis uses.
///
/// `java.util.regex` backtracks, so a client could make it run for hours or overflow the stack. Here [RegexParser]
/// builds a [Term], [Program] compiles that to an NFA, and [Regex] follows all of its states at once. A search costs at
/// most the length of the text times the size of the program.
@NullMarked
package io.redisreplicaset.datanode.type.json.path.regex;

import org.jspecify.annotations.NullMarked;
