package io.redisreplicaset.datanode.type.json.dialect;

/// A write that is not known to store the same value here as on the source. The message names the form of the write,
/// and quotes no data.
final class Disagreement extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /// @param form such as "a negative index"
    Disagreement(String form) {
        super("the source may store another value than this server for " + form, null, false, false);
    }

    static void refuseIf(boolean isRefused, String form) {
        if (isRefused) {
            throw new Disagreement(form);
        }
    }

    String reason() {
        return String.valueOf(getMessage());
    }
}
