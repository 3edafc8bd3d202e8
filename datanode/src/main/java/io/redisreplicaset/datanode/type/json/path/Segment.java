package io.redisreplicaset.datanode.type.json.path;

import java.util.List;

/// One step of a path. It selects values at or below each value that the steps before it have selected.
public sealed interface Segment {
    /// `.name` or `['name']`.
    @SuppressWarnings("ArrayRecordComponent")
    record Name(byte[] utf8) implements Segment {}

    /// `[3]`. A negative index counts from the end.
    record Index(long index) implements Segment {
        /// The position in an array of `size` elements; `size` if there is none. An index before the start selects the
        /// first element.
        public int in(int size) {
            return position(index, size);
        }
    }

    /// `['a','b']` or `[0,1]`. A value that is listed twice is selected twice.
    record Union(List<Segment> members) implements Segment {}

    /// `[start:end:step]`, without `end` itself. The step is positive.
    record Slice(long start, long end, long step) implements Segment {
        int startIn(int size) {
            return position(start, size);
        }

        int endIn(int size) {
            return position(end, size);
        }
    }

    /// `*`: every member or element.
    record Wildcard() implements Segment {}

    /// `..`: the value itself and then all values below it, in document order. Another segment always follows.
    record Descent() implements Segment {}

    /// `[?condition]`: the members or elements that satisfy the condition.
    record Filter(Condition condition) implements Segment {}

    private static int position(long index, int size) {
        return Math.clamp(index < 0 ? index + size : index, 0, size);
    }
}
