/// Parsing and formatting of integers, floats and glob patterns, exactly as in Redis.
///
/// All functions are pure and thread-safe.
@NullMarked
package io.redisreplicaset.datanode.text;

import org.jspecify.annotations.NullMarked;
