package io.redisreplicaset.operator.tls;

import io.redisreplicaset.operator.api.Problem;
/// Files of a Secret that nodes could not work with. The message names field, wanted and got, and quotes no key.

public final class UnfitException extends Exception {
    private static final long serialVersionUID = 1L;

    public UnfitException(String field, String wanted, String got) {
        super(new Problem(field, wanted, got).sentence());
    }
}
