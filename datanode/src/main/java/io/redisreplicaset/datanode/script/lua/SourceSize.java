package io.redisreplicaset.datanode.script.lua;

/// The size of a Lua source, from which its heap is estimated. A token becomes a syntax tree node and instructions,
/// however short it is. Its text is only copied, even that of a long string literal.
///
/// @param tokens see [Lexer#countTokens]
public record SourceSize(long bytes, long tokens) {
    /// The lexer's buffer doubles, and is then copied.
    private static final int COMPILING_BYTES_PER_BYTE = 5;

    /// Enough for a sequence of calls such as `f{}`, which is the most costly code per token.
    private static final int COMPILING_BYTES_PER_TOKEN = 320;

    private static final int COMPILED_BYTES_PER_BYTE = 2;
    private static final int COMPILED_BYTES_PER_TOKEN = 80;
    private static final int COMPILED_BASE_BYTES = 1024;

    /// Measures a source, and charges the meter for its compilation.
    ///
    /// @throws LuaError if there is not enough memory
    public static SourceSize charge(Meter meter, byte[] source) {
        // Counting runs the lexer too.
        meter.charge(new SourceSize(source.length, 0).compilingBytes());
        SourceSize size = new SourceSize(source.length, Lexer.countTokens(source));
        meter.charge(size.compilingBytes());
        return size;
    }

    private long compilingBytes() {
        return bytes * COMPILING_BYTES_PER_BYTE + tokens * COMPILING_BYTES_PER_TOKEN;
    }

    /// The estimated heap of the compiled script.
    public long compiledBytes() {
        return COMPILED_BASE_BYTES + bytes * COMPILED_BYTES_PER_BYTE + tokens * COMPILED_BYTES_PER_TOKEN;
    }
}
