package io.redisreplicaset.datanode.type.json.path;

import io.redisreplicaset.datanode.type.json.store.JsonNode;
import java.util.List;

/// One side of a comparison in a filter.
public sealed interface Operand {
    /// A number, string, boolean or null.
    ///
    /// @param isPlain false for a string with a quote or a backslash. As the pattern of `=~`, such a string
    ///     matches nothing in Redis 8.8
    record Literal(JsonNode value, boolean isPlain) implements Operand {}

    /// A path from `@`, the value under test, or else from `$`.
    record Query(boolean isRelative, List<Segment> segments) implements Operand {}
}
