package io.redisreplicaset.datanode.membership;

/// `node.meta` is corrupt. The node must not start, because it cannot know which epoch it promised.
public final class MalformedNodeMetaException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    MalformedNodeMetaException(int line, String wanted, String got) {
        super("node.meta line " + line + ": expected " + wanted + ", got '" + got + "'");
    }
}
