/// Parsing and formatting of integers, floats and glob patterns, exactly as in Redis.
///
/// All functions are pure and thread-safe.
///
/// | file | responsibility |
/// |---|---|
/// | [Ascii] | ASCII encoding and lower-casing |
/// | [DecimalText], [DecimalFraction], [FloatText] | integers; INCRBYFLOAT values; doubles |
/// | [LosslessUtf8] | strings that keep bytes which are not UTF-8 |
/// | [GlobPattern] | patterns such as `k[0-9]*` |
/// | [QuotedWords] | splits inline commands and config lines into arguments |
/// | `ShortDecimal` | the digits with which a double is printed |
@NullMarked
package io.redisreplicaset.datanode.text;

import org.jspecify.annotations.NullMarked;
