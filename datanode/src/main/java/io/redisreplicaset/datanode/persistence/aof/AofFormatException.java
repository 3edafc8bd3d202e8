package io.redisreplicaset.datanode.persistence.aof;

/// A part of the append-only file, or its manifest, is damaged.
public final class AofFormatException extends Exception {
    private static final long serialVersionUID = 1L;

    AofFormatException(String what) {
        super(what);
    }

    AofFormatException(long offset, String wanted, String got) {
        this("at offset " + offset + ": wanted " + wanted + ", got " + got);
    }
}
