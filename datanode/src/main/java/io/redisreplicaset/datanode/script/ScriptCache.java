package io.redisreplicaset.datanode.script;

import io.redisreplicaset.datanode.text.Ascii;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The scripts that EVALSHA knows, the one last used at the end.
///
/// They take memory of the heap, and clients that write their arguments into the text bring a new one with each EVAL.
/// So there is an end to it: those that only EVAL has brought go first, the oldest before the others.
public final class ScriptCache {
    private record Kept(Script script, boolean isLoaded) {
        long bytes() {
            return Script.keptBytes(script.sourceBytes());
        }
    }

    private final Map<String, Kept> scripts = new LinkedHashMap<>(16, 0.75f, true);
    private final long mostBytes;
    private long bytes;

    /// @param mostBytes of the heap that all together may take
    public ScriptCache(long mostBytes) {
        this.mostBytes = mostBytes;
    }

    /// Null for a script that nobody has brought, or that had to go.
    public @Nullable Script find(String digest) {
        Kept kept = scripts.get(Ascii.lowerCase(digest));
        return kept == null ? null : kept.script;
    }

    /// Keeps a script. One that is too large for that can still run.
    ///
    /// @param isLoaded SCRIPT LOAD has brought it: it stays while others can go
    public void add(Script script, boolean isLoaded) {
        Kept before = scripts.get(script.digest());
        if (before != null && (before.isLoaded || !isLoaded)) {
            return;
        }
        Kept added = new Kept(script, isLoaded);
        if (before == null) {
            bytes += added.bytes();
        }
        scripts.put(script.digest(), added);
        makeRoom(false);
        makeRoom(true);
    }

    private void makeRoom(boolean alsoLoaded) {
        Iterator<Kept> oldest = scripts.values().iterator();
        while (bytes > mostBytes && oldest.hasNext()) {
            Kept some = oldest.next();
            if (alsoLoaded || !some.isLoaded) {
                bytes -= some.bytes();
                oldest.remove();
            }
        }
    }

    public int size() {
        return scripts.size();
    }

    public long bytes() {
        return bytes;
    }

    public void clear() {
        scripts.clear();
        bytes = 0;
    }
}
