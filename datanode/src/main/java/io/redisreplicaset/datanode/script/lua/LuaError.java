package io.redisreplicaset.datanode.script.lua;

/// A Lua error, which a script can catch with `pcall`.
public final class LuaError extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private transient LuaValue value;
    private boolean hasLocation;
    private String source = "";
    private int line;

    /// Creates an error whose value already includes a source location or needs none.
    public LuaError(LuaValue value) {
        super(null, null, false, false);
        this.value = value;
        this.hasLocation = true;
    }

    /// Creates a runtime error. The VM later prefixes the source location if a Lua instruction raised it, but not if a
    /// native function did.
    public LuaError(String text) {
        this(LuaString.of(text));
        hasLocation = false;
    }

    public static LuaError outOfMemory() {
        return new LuaError(LuaString.of("not enough memory"));
    }

    /// The error value that a script catches, usually a string.
    public LuaValue value() {
        return value;
    }

    /// Prefixes the error message with the script name and line. Does nothing if the message is already complete.
    void addLocation(String where, Meter meter) {
        if (!hasLocation) {
            prependLocation(where, meter);
            hasLocation = true;
        }
    }

    /// Prefixes a string message with another source location, such as that of a coroutine's resumer.
    void prependLocation(String where, Meter meter) {
        if (value instanceof LuaString text) {
            try {
                value = text.withPrefix(where, meter);
            } catch (LuaError noMemory) {
                value = noMemory.value;
            }
        }
    }

    /// Records the chunk and line that were running. Only the first call has an effect.
    void happenedAt(String errorSource, int errorLine) {
        if (source.isEmpty()) {
            source = errorSource;
            line = errorLine;
        }
    }

    /// The chunk name, with Lua's `@` or `=` prefix, or empty if no Lua code was running.
    public String source() {
        return source;
    }

    public int line() {
        return line;
    }

    @Override
    public String getMessage() {
        return value instanceof LuaString text
                ? LuaString.decoded(text.excerpt())
                : "(error object is a " + value.typeName() + " value)";
    }
}
