package io.redisreplicaset.datanode.type.json.dialect;

import io.redisreplicaset.datanode.command.client.SourceServer;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/// The ways in which a source's JSON module may differ from ours, which behaves as RedisJSON 8.8.
record Dialect(Paths paths, Set<Trait> traits) {
    /// The paths that select the same values on the source.
    enum Paths {
        STATIC,
        /// Also wildcards, simple filters of arrays, and a final `..name`.
        COMMON,
        ALL
    }

    enum Trait {
        /// Deleting the root's last member or element leaves the key.
        KEEPS_EMPTY_ROOT,
        /// A match is skipped if its name or index starts with that of another, as 10 does with 1.
        SKIPS_BY_PREFIX,
        /// An array of doubles is stored with 16 or 32 bits each, by `FPHA` or while they fit. Arithmetic rounds to
        /// that.
        PACKS_DOUBLES,
        /// An array of integers is stored with 8, 16 or 32 bits each while they fit, and arithmetic wraps at that.
        WRAPS_PACKED_INTEGERS,
        /// The numbers, strings, member names, `JSON.ARRTRIM` and `JSON.CLEAR` of valkey-json.
        VALKEY
    }

    private static final Dialect VALKEY_JSON = new Dialect(Paths.COMMON, Set.of(Trait.KEEPS_EMPTY_ROOT, Trait.VALKEY));
    private static final Dialect UNIDENTIFIED = new Dialect(Paths.STATIC, Set.of(Trait.values()));

    // The versions of RedisJSON at which something changed.
    private static final int V2_0 = 20_000;
    static final int V2_8 = 20_800;
    static final int V8_0 = 80_000;
    private static final int V8_2_1 = 80_201;
    private static final int V8_4_PREVIEW = 80_300;
    private static final int V8_8 = 80_800;
    private static final int V8_10_PREVIEW = 80_900;

    /// Goes by the module, not the server: RedisJSON can be loaded into Valkey.
    static Dialect of(SourceServer source) {
        Optional<SourceServer.Module> redisJson = source.module("ReJSON");
        if (redisJson.isEmpty()) {
            return source.module("json").isPresent() ? VALKEY_JSON : UNIDENTIFIED;
        }
        int version = redisJson.get().version();
        return version < V2_0 ? UNIDENTIFIED : new Dialect(pathsOf(version), traitsOf(version));
    }

    boolean has(Trait trait) {
        return traits.contains(trait);
    }

    private static Paths pathsOf(int redisJsonVersion) {
        if (redisJsonVersion < V2_8 || redisJsonVersion >= V8_10_PREVIEW) {
            return Paths.STATIC;
        }
        return redisJsonVersion >= V8_8 ? Paths.ALL : Paths.COMMON;
    }

    private static Set<Trait> traitsOf(int redisJsonVersion) {
        Set<Trait> traits = EnumSet.noneOf(Trait.class);
        if (redisJsonVersion < V8_0) {
            traits.add(Trait.KEEPS_EMPTY_ROOT);
        }
        if (redisJsonVersion < V8_2_1) {
            traits.add(Trait.SKIPS_BY_PREFIX);
        }
        if (redisJsonVersion >= V8_4_PREVIEW) {
            traits.add(Trait.PACKS_DOUBLES);
        }
        if (redisJsonVersion >= V8_4_PREVIEW && redisJsonVersion < V8_8) {
            traits.add(Trait.WRAPS_PACKED_INTEGERS);
        }
        return traits;
    }
}
