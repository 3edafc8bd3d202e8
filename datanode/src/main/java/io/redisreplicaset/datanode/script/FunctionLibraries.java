package io.redisreplicaset.datanode.script;

import io.redisreplicaset.datanode.text.Ascii;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Libraries, each name once, and their functions, each name once among all of them. What is refused changes nothing.
public final class FunctionLibraries {
    private record Owned(String library, LibraryFunction function) {}

    /// In the order of their names: all nodes tell the same.
    private final Map<String, FunctionLibrary> libraries = new TreeMap<>();

    /// By their names in lower case.
    private final Map<String, Owned> functions = new HashMap<>();

    private final long mostBytes;
    private long heapBytes;

    /// @param mostBytes of the heap that all together may take
    public FunctionLibraries(long mostBytes) {
        this.mostBytes = mostBytes;
    }

    public Collection<FunctionLibrary> all() {
        return libraries.values();
    }

    public int functionCount() {
        return functions.size();
    }

    /// Bytes of the heap that they take, at most.
    public long heapBytes() {
        return heapBytes;
    }

    /// The function of this name in any case; null where there is none.
    public @Nullable LibraryFunction function(String name) {
        Owned found = functions.get(key(name));
        return found == null ? null : found.function;
    }

    private static String key(String function) {
        return Ascii.lowerCase(function);
    }

    boolean contains(String library) {
        return libraries.containsKey(library);
    }

    /// Takes all of these, or none.
    ///
    /// @param replaces those of the same name make way; else that is refused
    /// @throws ScriptFailure a name is taken, or there is no room
    public void add(Collection<FunctionLibrary> added, boolean replaces) {
        Set<String> names = added.stream().map(FunctionLibrary::name).collect(Collectors.toSet());
        long bytes = heapBytes;
        for (FunctionLibrary library : added) {
            FunctionLibrary before = libraries.get(library.name());
            if (before != null && !replaces) {
                throw new ScriptFailure("ERR Library " + library.name() + " already exists");
            }
            bytes += library.heapBytes() - (before == null ? 0 : before.heapBytes());
            for (LibraryFunction function : library.functions()) {
                Owned taken = functions.get(key(function.name()));
                if (taken != null && !names.contains(taken.library)) {
                    throw new ScriptFailure("ERR Function " + function.name() + " already exists");
                }
            }
        }
        if (bytes > mostBytes) {
            throw new ScriptFailure("OOM functions may take " + mostBytes + " bytes of this process, and these would"
                    + " take up to " + bytes);
        }
        names.forEach(this::remove);
        added.forEach(this::put);
    }

    private void put(FunctionLibrary library) {
        libraries.put(library.name(), library);
        heapBytes += library.heapBytes();
        for (LibraryFunction function : library.functions()) {
            functions.put(key(function.name()), new Owned(library.name(), function));
        }
    }

    /// @return whether there was a library of this name
    public boolean remove(String name) {
        FunctionLibrary removed = libraries.remove(name);
        if (removed == null) {
            return false;
        }
        heapBytes -= removed.heapBytes();
        removed.functions().forEach(function -> functions.remove(key(function.name())));
        return true;
    }

    public void clear() {
        List.copyOf(libraries.keySet()).forEach(this::remove);
    }
}
