/// Bytes that are text: whole and decimal numbers, and glob patterns, exactly as Redis reads and writes them.
///
/// Functions of their arguments; any thread may call them.
///
/// | file | duty |
/// |---|---|
/// | [Ascii] | words of the protocol as bytes, and in lower case |
/// | [DecimalText], [DecimalFraction], [FloatText] | whole numbers; those of INCRBYFLOAT; floating-point numbers |
/// | [GlobPattern] | patterns such as `k[0-9]*` |
/// | [QuotedWords] | words on a line, as people type them |
@NullMarked
package io.redisreplicaset.datanode.text;

import org.jspecify.annotations.NullMarked;
