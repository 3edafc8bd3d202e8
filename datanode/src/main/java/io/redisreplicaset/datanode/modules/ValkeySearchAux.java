package io.redisreplicaset.datanode.modules;

import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Consumer;

/// Reads the names in the aux record of valkey-search. Each string is a [Protobuf] message.
///
/// ```
///   record      module version, list of sections
///   section     description, as many supplements as it announces
///   supplement  header, chunks…, empty chunk
/// ```
final class ValkeySearchAux {
    // The fields of a section's description.
    private static final int SECTION_TYPE = 1;
    private static final int SECTION_SUPPLEMENTS = 2;
    private static final int SECTION_SCHEMA = 3;

    // The fields of an index's schema.
    private static final int SCHEMA_NAME = 1;
    private static final int SCHEMA_DATABASE = 8;

    /// The type of the section in which a cluster's coordinator repeats the schemas.
    private static final int COORDINATOR_METADATA = 2;

    private final AuxCursor in;
    private final Consumer<ModuleState> found;

    ValkeySearchAux(AuxCursor in, Consumer<ModuleState> found) {
        this.in = in;
        this.found = found;
    }

    AuxCursor sections() {
        in.integer(_ -> in.list(then -> in.text(description -> section(description, then)), () -> {}));
        return in;
    }

    private void section(ByteBuffer description, Runnable then) {
        Protobuf section = new Protobuf(description);
        if (section.integer(SECTION_TYPE) != COORDINATOR_METADATA) {
            found.accept(section.message(SECTION_SCHEMA)
                    .flatMap(ValkeySearchAux::index)
                    .orElseGet(() -> ModuleState.of(ModuleState.Kind.UNREAD_SEARCH, "")));
        }
        in.repeat(section.integer(SECTION_SUPPLEMENTS), next -> in.skipText(() -> chunks(next)), then);
    }

    private static Optional<ModuleState> index(Protobuf schema) {
        return schema.name(SCHEMA_NAME).map(name -> ModuleState.index(name, (int) schema.integer(SCHEMA_DATABASE)));
    }

    private void chunks(Runnable then) {
        in.text(chunk -> {
            if (chunk.hasRemaining()) {
                chunks(then);
            } else {
                then.run();
            }
        });
    }
}
