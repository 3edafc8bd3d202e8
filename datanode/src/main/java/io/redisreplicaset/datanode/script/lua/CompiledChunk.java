package io.redisreplicaset.datanode.script.lua;

/// The compiled body of a script or function library that the server keeps.
///
/// @param bytes its estimated heap
public record CompiledChunk(Prototype body, long bytes) {
    /// Compiles a source, and charges the meter for the compilation.
    ///
    /// @param name see [Prototype#compile]
    /// @throws LuaError on a syntax error, or if there is not enough memory
    public static CompiledChunk of(byte[] source, String name, Meter meter) {
        long bytes = SourceSize.charge(meter, source).compiledBytes();
        return new CompiledChunk(Prototype.compile(new LuaString(source), name), bytes);
    }
}
