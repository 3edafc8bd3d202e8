package io.redisreplicaset.datanode.script.lua;

/// An error of a script. A script can catch it.
public final class LuaError extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private transient LuaValue value;
    private boolean isPlaced;
    private String source = "";
    private int line;

    /// An error whose text says already where it happened, or need not.
    public LuaError(LuaValue value) {
        super(null, null, false, false);
        this.value = value;
        this.isPlaced = true;
    }

    /// An error of an operation. Where an instruction of a script is to blame, its line is put before the text; where
    /// a function is that is not written in Lua, there is no line.
    public LuaError(String text) {
        this(LuaString.of(text));
        isPlaced = false;
    }

    public static LuaError outOfMemory() {
        return new LuaError(LuaString.of("not enough memory"));
    }

    /// What the script is given that catches it: mostly a text.
    public LuaValue value() {
        return value;
    }

    /// Puts a place before the text, unless it has one or needs none.
    void place(String where, Meter meter) {
        if (!isPlaced) {
            placeAgain(where, meter);
            isPlaced = true;
        }
    }

    /// Puts a further place before a text: that of who resumed a coroutine.
    void placeAgain(String where, Meter meter) {
        if (value instanceof LuaString text) {
            try {
                value = text.behind(where, meter);
            } catch (LuaError noMemory) {
                value = noMemory.value;
            }
        }
    }

    /// Notes the line of the script that was running, once.
    void happenedAt(String itsSource, int itsLine) {
        if (source.isEmpty()) {
            source = itsSource;
            line = itsLine;
        }
    }

    /// The name of the chunk, beginning with `@` or `=` as Lua's names do; empty where no line of a script ran.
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
