package io.redisreplicaset.datanode.value.extended;

/// The RDB fields of a value are damaged, or in a format that is not supported.
public final class InvalidValueException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String expected;
    private final String found;

    public InvalidValueException(String expected, String found) {
        super("expected " + expected + ", found " + found);
        this.expected = expected;
        this.found = found;
    }

    public String expected() {
        return expected;
    }

    public String found() {
        return found;
    }
}
