package io.redisreplicaset.datanode.script;

import io.redisreplicaset.datanode.text.Ascii;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/// The LRU cache of compiled scripts for EVALSHA.
///
/// It is bounded because clients that embed arguments in the source send a new script with every EVAL. Scripts that
/// came only from EVAL are evicted before those from SCRIPT LOAD.
public final class ScriptCache {
    /// The limit on scripts that came only from EVAL, as in Redis.
    private static final int MAX_EVALUATED = 500;

    private final SequencedMap<String, Script> evaluated = new LinkedHashMap<>(16, 0.75f, true);
    private final SequencedMap<String, Script> loaded = new LinkedHashMap<>(16, 0.75f, true);
    private final long maxBytes;
    private final Runnable onEviction;
    private long bytes;

    /// @param maxBytes the heap limit for all cached scripts together
    public ScriptCache(long maxBytes, Runnable onEviction) {
        this.maxBytes = maxBytes;
        this.onEviction = onEviction;
    }

    /// Returns the script, or null if it was never cached or has been evicted.
    public @Nullable Script find(String digest) {
        Script script = findExact(digest);
        return script == null ? findExact(Ascii.lowerCase(digest)) : script;
    }

    private @Nullable Script findExact(String key) {
        Script script = loaded.get(key);
        return script == null ? evaluated.get(key) : script;
    }

    /// Caches a script. A script that is too large for the cache can still run.
    ///
    /// @param isLoaded whether it came from SCRIPT LOAD, in which case it is evicted last
    public void add(Script script, boolean isLoaded) {
        if (loaded.get(script.digest()) != null) {
            return;
        }
        if (evaluated.remove(script.digest()) == null) {
            bytes += bytesOf(script);
        }
        (isLoaded ? loaded : evaluated).put(script.digest(), script);
        while (bytes > maxBytes || evaluated.size() > MAX_EVALUATED) {
            evictOldest(evaluated.isEmpty() ? loaded : evaluated);
        }
    }

    private void evictOldest(SequencedMap<String, Script> scripts) {
        bytes -= bytesOf(scripts.pollFirstEntry().getValue());
        onEviction.run();
    }

    private static long bytesOf(Script script) {
        return Script.keptBytes(script.source().length());
    }

    public int size() {
        return evaluated.size() + loaded.size();
    }

    public long bytes() {
        return bytes;
    }

    public void clear() {
        evaluated.clear();
        loaded.clear();
        bytes = 0;
    }
}
