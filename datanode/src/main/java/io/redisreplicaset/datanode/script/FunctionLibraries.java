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

/// The registry of function libraries. Library names are unique, and so are function names across all libraries. A
/// rejected change has no effect.
public final class FunctionLibraries {
    private record Owned(String library, LibraryFunction function) {}

    /// Sorted by name, so that all nodes list them in the same order.
    private final Map<String, FunctionLibrary> libraries = new TreeMap<>();

    /// Keyed by lower-case function name.
    private final Map<String, Owned> functions = new HashMap<>();

    private long heapBytes;

    public Collection<FunctionLibrary> all() {
        return libraries.values();
    }

    public int functionCount() {
        return functions.size();
    }

    /// An upper bound on the libraries' heap usage in bytes.
    public long heapBytes() {
        return heapBytes;
    }

    /// Looks up a function by name, ignoring case. Returns null if it does not exist.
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

    /// Adds all the libraries, or none of them.
    ///
    /// @param replaces whether to replace libraries of the same name instead of failing
    /// @throws ScriptFailure if a name is in use
    public void add(Collection<FunctionLibrary> added, boolean replaces) {
        Set<String> names = added.stream().map(FunctionLibrary::name).collect(Collectors.toSet());
        for (FunctionLibrary library : added) {
            if (contains(library.name()) && !replaces) {
                throw new ScriptFailure("ERR Library " + library.name() + " already exists");
            }
            for (LibraryFunction function : library.functions()) {
                Owned taken = functions.get(key(function.name()));
                if (taken != null && !names.contains(taken.library)) {
                    throw new ScriptFailure("ERR Function " + function.name() + " already exists");
                }
            }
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

    /// Removes a library and its functions, and returns whether the library existed.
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
