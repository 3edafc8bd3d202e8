package io.redisreplicaset.datanode.membership;

/// Thrown if the `node.meta` file is corrupt. The node must not start, because it no longer knows how it voted in
/// elections.
public final class MalformedNodeMetaException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    MalformedNodeMetaException(int line, String expected, String got) {
        super("node.meta line " + line + ": expected " + expected + ", got '" + got + "'");
    }
}
