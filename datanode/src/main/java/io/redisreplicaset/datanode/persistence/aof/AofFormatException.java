package io.redisreplicaset.datanode.persistence.aof;

/// An AOF file or the AOF manifest is corrupt.
public final class AofFormatException extends Exception {
    private static final long serialVersionUID = 1L;

    AofFormatException(String what) {
        super(what);
    }

    AofFormatException(long offset, String expected, String got) {
        this("at offset " + offset + ": expected " + expected + ", got " + got);
    }
}
