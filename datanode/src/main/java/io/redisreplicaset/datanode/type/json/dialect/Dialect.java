package io.redisreplicaset.datanode.type.json.dialect;

import io.redisreplicaset.datanode.command.client.SourceServer;
import java.util.Optional;

/// The ways in which a source's JSON module may differ from ours, which behaves as RedisJSON 8.8.
///
/// @param mayKeepEmptyRoot whether deleting the root's last member or element may leave the key
/// @param mayPackArrays whether an array of numbers may be stored with 16 or 32 bits each, which rounds arithmetic
/// @param mayBeValkey whether it may have valkey-json's numbers, strings, `JSON.ARRTRIM` and `JSON.CLEAR`
record Dialect(Paths paths, boolean mayKeepEmptyRoot, boolean mayPackArrays, boolean mayBeValkey) {
    /// The paths that select the same values on the source.
    enum Paths {
        STATIC,
        /// Also wildcards, simple filters of arrays, and a final `..name`.
        COMMON,
        ALL
    }

    private static final Dialect VALKEY = new Dialect(Paths.COMMON, true, false, true);
    private static final Dialect UNIDENTIFIED = new Dialect(Paths.STATIC, true, true, true);

    // The versions of RedisJSON at which something changed.
    private static final int V2_0 = 20_000;
    private static final int V2_8 = 20_800;
    private static final int V8_0_1 = 80_001;
    private static final int V8_4_PREVIEW = 80_300;
    private static final int V8_8 = 80_800;
    private static final int V8_10_PREVIEW = 80_900;

    /// Goes by the module, not the server: RedisJSON can be loaded into Valkey.
    static Dialect of(SourceServer source) {
        Optional<SourceServer.Module> redisJson = source.module("ReJSON");
        if (redisJson.isEmpty()) {
            return source.module("json").isPresent() ? VALKEY : UNIDENTIFIED;
        }
        int version = redisJson.get().version();
        if (version < V2_0) {
            return UNIDENTIFIED;
        }
        return new Dialect(pathsOf(version), version < V8_0_1, version >= V8_4_PREVIEW, false);
    }

    private static Paths pathsOf(int redisJsonVersion) {
        if (redisJsonVersion < V2_8 || redisJsonVersion >= V8_10_PREVIEW) {
            return Paths.STATIC;
        }
        return redisJsonVersion >= V8_8 ? Paths.ALL : Paths.COMMON;
    }
}
