package io.redisreplicaset.datanode.source;

/// Whether a cut-over has closed a source for writes, and for which successor.
public sealed interface Closure {
    /// The `min-replicas-to-write` of a fence without an owner. Every higher value names one.
    long UNNAMED_FENCE = 1_000_000;

    record Open() implements Closure {}

    /// A Redis server that has `min-replicas-to-write` set, and was not asked for the value.
    record Unknown() implements Closure {}

    /// A source that does not know its successor, because one of the two runs release 0.4.0 or older.
    record Unnamed() implements Closure {}

    /// A set that has yielded.
    record Yielded(Successor successor) implements Closure {}

    /// A Redis server that was closed with a [Successor#fenceValue].
    record Fenced(long value) implements Closure {}

    default boolean isClosed() {
        return !(this instanceof Open || this instanceof Unknown);
    }
}
