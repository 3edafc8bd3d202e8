package io.redisreplicaset.datanode.script;

import io.redisreplicaset.datanode.script.lua.LuaString;
import io.redisreplicaset.datanode.text.Ascii;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/// The scripts for EVALSHA: their sources, and an LRU cache of their compiled forms, which are much larger.
///
/// A source from SCRIPT LOAD stays until SCRIPT FLUSH. Those that came only from EVAL are evicted, because clients that
/// embed arguments in the source send a new script with every call.
public final class ScriptCache {
    /// The limit on scripts that came only from EVAL, as in Redis.
    private static final int MAX_EVALUATED = 500;

    /// The heap of a source besides its text.
    private static final int ENTRY_BYTES = 160;

    private final Map<String, LuaString> loaded = new HashMap<>();
    private final SequencedMap<String, LuaString> evaluated = new LinkedHashMap<>(16, 0.75f, true);
    private final SequencedMap<String, Script> compiled = new LinkedHashMap<>(16, 0.75f, true);
    private final long maxBytes;
    private final Runnable onEviction;
    private long loadedBytes;
    private long evaluatedBytes;
    private long compiledBytes;

    /// @param maxBytes the heap for compiled forms and the sources from EVAL together
    public ScriptCache(long maxBytes, Runnable onEviction) {
        this.maxBytes = maxBytes;
        this.onEviction = onEviction;
    }

    /// Returns the compiled script; null if it is unknown or must be compiled again from its [#source].
    public @Nullable Script find(String digest) {
        Script script = compiled.get(digest);
        if (script == null) {
            script = compiled.get(Ascii.lowerCase(digest));
        }
        if (script != null) {
            LuaString _ = evaluated.get(script.digest()); // updates the LRU order
        }
        return script;
    }

    /// Returns the source, or null if it was never added or has been evicted.
    public byte @Nullable [] source(String digest) {
        String key = Ascii.lowerCase(digest);
        LuaString source = loaded.containsKey(key) ? loaded.get(key) : evaluated.get(key);
        return source == null ? null : source.bytes();
    }

    public boolean isLoaded(String digest) {
        return loaded.containsKey(digest);
    }

    /// Caches a script. A script that is too large for the cache can still run.
    ///
    /// @param isLoaded whether it came from SCRIPT LOAD, in which case the caller must have reserved its source
    public void add(Script script, boolean isLoaded) {
        String digest = script.digest();
        long bytes = bytesOf(script.source());
        remove(digest);
        if (isLoaded || isLoaded(digest)) {
            loadedBytes += loaded.put(digest, script.source()) == null ? bytes : 0;
        } else {
            evaluated.put(digest, script.source());
            evaluatedBytes += bytes;
        }
        compiled.put(digest, script);
        compiledBytes += script.bodyBytes();
        while (evaluatedBytes > maxBytes / 2 || evaluated.size() > MAX_EVALUATED) {
            remove(evaluated.firstEntry().getKey());
            onEviction.run();
        }
        // A loaded script may exceed the cache by itself, or each of its calls would compile it.
        int kept = isLoaded(digest) ? 1 : 0;
        while (evaluatedBytes + compiledBytes > maxBytes && compiled.size() > kept) {
            removeCompiled(compiled.firstEntry().getKey());
        }
    }

    /// Removes all of a script except a source from SCRIPT LOAD.
    private void remove(String digest) {
        LuaString source = evaluated.remove(digest);
        evaluatedBytes -= source == null ? 0 : bytesOf(source);
        removeCompiled(digest);
    }

    private void removeCompiled(String digest) {
        Script script = compiled.remove(digest);
        compiledBytes -= script == null ? 0 : script.bodyBytes();
    }

    private static long bytesOf(LuaString source) {
        return (long) ENTRY_BYTES + source.length();
    }

    public int size() {
        return evaluated.size() + loaded.size();
    }

    public long bytes() {
        return loadedBytes + evaluatedBytes + compiledBytes;
    }

    /// The heap of the sources that are never evicted.
    public long loadedBytes() {
        return loadedBytes;
    }

    public void clear() {
        loaded.clear();
        evaluated.clear();
        compiled.clear();
        loadedBytes = 0;
        evaluatedBytes = 0;
        compiledBytes = 0;
    }
}
