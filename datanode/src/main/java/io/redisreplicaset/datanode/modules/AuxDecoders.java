package io.redisreplicaset.datanode.modules;

import io.redisreplicaset.datanode.modules.ModuleState.Kind;
import java.util.Set;
import java.util.function.Consumer;

/// Finds the state in a module's aux record. Modules write such records even if they have no state.
public final class AuxDecoders {
    /// The types whose record starts with a count, or holds nothing but a placeholder of 0.
    private static final Set<String> EMPTY_IF_ZERO = Set.of("GearsType", "graphdata");

    private AuxDecoders() {}

    /// Returns the cursor for the record's fields, after the one that says when the record is loaded.
    ///
    /// @param type the nine characters of the module's type
    public static AuxCursor open(String type, int version, Consumer<ModuleState> found) {
        Runnable unread = () -> found.accept(ModuleState.of(Kind.UNREAD_SEARCH, ""));
        return switch (type) {
            case "ft_index0" -> new RediSearchAux(new AuxCursor(unread), found).indexes(version);
            case "scdtype00" -> new RediSearchAux(new AuxCursor(unread), found).dictionaries();
            case "Vk-Search" -> new ValkeySearchAux(new AuxCursor(unread), found).sections();
            default -> opaque(type, new AuxCursor(() -> found.accept(ModuleState.of(Kind.AUX, type))));
        };
    }

    private static AuxCursor opaque(String type, AuxCursor cursor) {
        if (EMPTY_IF_ZERO.contains(type)) {
            cursor.integer(count -> {
                if (count != 0) {
                    cursor.fail();
                }
            });
        }
        return cursor;
    }
}
