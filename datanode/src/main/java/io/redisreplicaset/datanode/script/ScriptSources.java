package io.redisreplicaset.datanode.script;

import io.redisreplicaset.datanode.text.Ascii;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The source text of the Lua scripts that the master and all its replicas know, oldest first.
///
/// Its content depends only on the sequence of [#add] and [#clear] calls, so all nodes that apply the same replication
/// stream hold the same scripts. ([ScriptCache] also depends on lookups and the heap size.) Nothing here is compiled,
/// so adding a script cannot fail on a replica.
public final class ScriptSources {
    public static final int MAX_SCRIPT_BYTES = 256 * 1024;
    public static final int MAX_BYTES = 2 * 1024 * 1024;

    /// The fixed overhead added to each script's size, so that the byte limit also bounds the number of scripts.
    private static final int ENTRY_BYTES = 512;

    /// One script. `isLoaded` is true after SCRIPT LOAD, and false if only EVAL has sent it.
    public static final class Source {
        private final byte[] text;
        private final boolean isLoaded;

        public Source(byte[] text, boolean isLoaded) {
            this.text = text;
            this.isLoaded = isLoaded;
        }

        /// The script's source code. The array is shared, so the caller must not modify it.
        public byte[] text() {
            return text;
        }

        public boolean isLoaded() {
            return isLoaded;
        }

        /// The size that this script counts towards [ScriptSources#MAX_BYTES].
        public int bytes() {
            return ENTRY_BYTES + text.length;
        }
    }

    private final Map<String, Source> byDigest = new LinkedHashMap<>();
    private int bytes;
    private int loadedBytes;

    public @Nullable Source find(String digest) {
        return byDigest.get(Ascii.lowerCase(digest));
    }

    /// Whether [#add] would store this script. An EVAL script is rejected if it would only fit by evicting a SCRIPT
    /// LOAD script.
    public boolean accepts(String digest, Source source) {
        Source known = byDigest.get(digest);
        if (known != null) {
            return source.isLoaded && !known.isLoaded;
        }
        return source.text.length <= MAX_SCRIPT_BYTES && (source.isLoaded || loadedBytes + source.bytes() <= MAX_BYTES);
    }

    /// Stores a script if `accepts` allows it. To make space, the oldest EVAL scripts are evicted first, then the
    /// oldest SCRIPT LOAD scripts.
    public void add(String digest, Source source) {
        if (!accepts(digest, source)) {
            return;
        }
        Source replaced = byDigest.remove(digest);
        if (replaced != null) {
            count(replaced, -1);
        }
        count(source, 1);
        evict(false);
        evict(true);
        byDigest.put(digest, source);
    }

    private void evict(boolean alsoLoaded) {
        Iterator<Source> oldest = byDigest.values().iterator();
        while (bytes > MAX_BYTES && oldest.hasNext()) {
            Source source = oldest.next();
            if (alsoLoaded || !source.isLoaded) {
                count(source, -1);
                oldest.remove();
            }
        }
    }

    private void count(Source source, int sign) {
        bytes += sign * source.bytes();
        loadedBytes += source.isLoaded ? sign * source.bytes() : 0;
    }

    /// All scripts, oldest first. Adding them in this order to an empty instance reproduces this one.
    public Collection<Source> all() {
        return Collections.unmodifiableCollection(byDigest.values());
    }

    public void clear() {
        byDigest.clear();
        bytes = 0;
        loadedBytes = 0;
    }
}
