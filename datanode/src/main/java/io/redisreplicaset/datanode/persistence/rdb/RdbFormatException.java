package io.redisreplicaset.datanode.persistence.rdb;

/// Thrown if RDB data is corrupt or cannot be loaded by this server.
public final class RdbFormatException extends Exception {
    private static final long serialVersionUID = 1L;

    private final long offset;
    private final String expected;
    private final String got;

    /// @param offset the position of the rejected byte, from the start of the snapshot
    public RdbFormatException(long offset, String expected, String got) {
        super("offset " + offset + ": expected " + expected + ", got " + got);
        this.offset = offset;
        this.expected = expected;
        this.got = got;
    }

    public long offset() {
        return offset;
    }

    public String expected() {
        return expected;
    }

    public String got() {
        return got;
    }
}
