package io.redisreplicaset.operator.api;

/// The reason why a text names no instant, or several. It does not leave [TimeSyntax].
final class TimeException extends Exception {
    private static final long serialVersionUID = 1;

    private final String wanted;

    /// @param fault continues the words "which …" after the text
    TimeException(String wanted, String fault) {
        super(fault, null, false, false);
        this.wanted = wanted;
    }

    /// For a text that lacks a part, or has no known layout.
    static TimeException incomplete(String fault) {
        return new TimeException(
                "a time with a zone, such as 2026-12-29T10:41:07Z or 2026-12-29 11:41 Europe/Berlin", fault);
    }

    Problem problem(String field, String text) {
        return new Problem(field, wanted, "'" + text.strip().replaceAll("\\R", " ") + "', which " + getMessage());
    }
}
