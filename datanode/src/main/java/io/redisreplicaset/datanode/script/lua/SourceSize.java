package io.redisreplicaset.datanode.script.lua;

/// The size of a Lua source, from which its heap is estimated. Code becomes a syntax tree and instructions, which are
/// much larger than the source. String literals and comments are only copied.
///
/// @param codeBytes the bytes of its tokens, without the content of string literals
/// @param textBytes all other bytes
public record SourceSize(long codeBytes, long textBytes) {
    private static final int COMPILING_BYTES_PER_CODE_BYTE = 64;

    /// The lexer's buffer doubles, and is then copied.
    private static final int COMPILING_BYTES_PER_TEXT_BYTE = 5;

    private static final int COMPILED_BYTES_PER_CODE_BYTE = 24;
    private static final int COMPILED_BYTES_PER_TEXT_BYTE = 2;
    private static final int COMPILED_BASE_BYTES = 1024;

    /// Measures a source, and charges the meter for its compilation.
    ///
    /// @throws LuaError if there is not enough memory
    public static SourceSize charge(Meter meter, byte[] source) {
        // Measuring runs the lexer too.
        meter.charge(new SourceSize(0, source.length).compilingBytes());
        long codeBytes = Math.min(source.length, Lexer.codeBytes(source));
        SourceSize size = new SourceSize(codeBytes, source.length - codeBytes);
        meter.charge(size.compilingBytes());
        return size;
    }

    private long compilingBytes() {
        return codeBytes * COMPILING_BYTES_PER_CODE_BYTE + textBytes * COMPILING_BYTES_PER_TEXT_BYTE;
    }

    /// The estimated heap of the compiled script.
    public long compiledBytes() {
        return COMPILED_BASE_BYTES
                + codeBytes * COMPILED_BYTES_PER_CODE_BYTE
                + textBytes * COMPILED_BYTES_PER_TEXT_BYTE;
    }
}
