package io.redisreplicaset.operator.transfer;

import java.io.IOException;

/// A file in a store is missing or has the wrong content, so that trying again will not help.
public final class DamagedFileException extends IOException {
    private static final long serialVersionUID = 1;

    public DamagedFileException(String message) {
        super(message);
    }
}
