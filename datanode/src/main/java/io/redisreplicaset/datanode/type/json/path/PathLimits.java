package io.redisreplicaset.datanode.type.json.path;

import io.redisreplicaset.datanode.command.spec.ErrorReply;

/// The bounds on a path and on its evaluation. A [ConcretePath] is within all of them, so a replicated effect and a
/// command of an AOF are never refused.
public final class PathLimits {
    /// The length of a path that is not static. A static path is as long as its member names.
    public static final int MAX_BYTES = 128 * 1024;

    /// The segments of a path, or of a path within a filter. A document has fewer levels.
    public static final int MAX_SEGMENTS = 512;

    public static final int MAX_NESTED_FILTERS = 8;

    public static final int MAX_NESTED_PARENTHESES = 64;

    /// The containers that an evaluation may be within at once, which bounds its stack. Only filters can reach this,
    /// because each path from `$` descends through the document again.
    public static final int MAX_LEVELS = 384;

    /// The matches that a command may hold on the heap, as a write does. Reads visit them one by one.
    public static final int MAX_HELD_MATCHES = 4_000_000;

    /// The work that every command may do. A step is about one visit of a value.
    public static final long BASE_STEPS = 10_000_000;

    /// The further work for each byte of a searched document, so that a few passes over any document are allowed.
    public static final long STEPS_PER_DOCUMENT_BYTE = 8;

    /// The work of a command on documents of any size: a few seconds. It also ends a write in a transaction, which has
    /// no time limit.
    public static final long MAX_STEPS = 200_000_000;

    private PathLimits() {}

    static ErrorReply exceeded(String fault) {
        return ErrorReply.ofOwnLimit("ERR the JSON path " + fault);
    }
}
