package io.redisreplicaset.datanode.persistence.rdb;

/// Thrown if RDB data is corrupt or cannot be loaded by this server.
public final class RdbFormatException extends Exception {
    private static final long serialVersionUID = 1L;

    private final long offset;
    private final String wanted;
    private final String got;

    /// @param offset the position of the rejected byte, from the start of the snapshot
    public RdbFormatException(long offset, String wanted, String got) {
        super("offset " + offset + ": expected " + wanted + ", got " + got);
        this.offset = offset;
        this.wanted = wanted;
        this.got = got;
    }

    public long offset() {
        return offset;
    }

    public String wanted() {
        return wanted;
    }

    public String got() {
        return got;
    }
}
