package io.redisreplicaset.datanode.modules;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.redisreplicaset.datanode.modules.ModuleState.Kind;
import io.redisreplicaset.datanode.resp.Request;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The commands that RediSearch and valkey-search replicate to change their own state, and their effect on
/// [LeftBehind]. They change no key, so a replica without these modules can skip them.
public enum SearchCommand {
    CREATE(2, "ft.create", "ft._createifnx"),
    ALTER(2, "ft.alter", "ft._alterifnx"),
    /// Keeps the documents, unless it ends with `DD`.
    DROP_INDEX(2, "ft.dropindex", "ft._dropindexifx"),
    /// Deletes the documents, unless it ends with `KEEPDOCS`.
    DROP(2, "ft.drop", "ft._dropifx"),
    SET_ALIAS(3, "ft.aliasadd", "ft._aliasaddifnx", "ft.aliasupdate"),
    DELETE_ALIAS(2, "ft.aliasdel", "ft._aliasdelifx"),
    UPDATE_SYNONYMS(2, "ft.synupdate"),
    ADD_TERMS(2, "ft.dictadd"),
    /// The dictionary stays listed, because it is unknown whether terms remain.
    DELETE_TERMS(2, "ft.dictdel"),
    /// Brings a serialized index along with a cluster's slots.
    RESTORE(2, "ft._restoreifnx"),
    /// valkey-search's coordinator creates or drops an index.
    INTERNAL_UPDATE(3, "ft.internal_update");

    /// The field of the coordinator's entry that holds the schema. An entry without it drops the index.
    private static final int ENTRY_CONTENT = 4;

    /// The coordinator's id for an index outside database 0.
    private static final Pattern DATABASE_PREFIX = Pattern.compile("\\{([0-9]{1,9})[^}]*}");

    private final int minArguments;

    @SuppressWarnings("ImmutableEnumChecker") // from List.of
    private final List<String> names;

    SearchCommand(int minArguments, String... names) {
        this.minArguments = minArguments;
        this.names = List.of(names);
    }

    /// In lower case. Some builds of RediSearch put an underscore before them.
    public List<String> names() {
        return names.stream().flatMap(name -> Stream.of(name, "_" + name)).toList();
    }

    /// Counts the command's name too.
    public int minArguments() {
        return minArguments;
    }

    /// Whether a replica would have to delete the keys in the index, which only the module knows. RediSearch does not
    /// send this form: it replicates a `DEL` for each key, and then a drop that keeps the documents.
    public boolean deletesKeys(Request request) {
        boolean hasOption = request.count() > 2;
        if (hasOption && request.is(2, "_forcekeepdocs")) {
            return false;
        }
        return this == DROP ? !(hasOption && request.is(2, "keepdocs")) : this == DROP_INDEX && hasOption;
    }

    /// @param added receives an entry that is new in `state`
    public void apply(Request request, int database, LeftBehind state, Consumer<ModuleState> added) {
        Consumer<ModuleState> add = entry -> {
            if (state.add(entry)) {
                added.accept(entry);
            }
        };
        String name = name(request, 1);
        switch (this) {
            case CREATE -> add.accept(ModuleState.index(name, database));
            case ALTER, DELETE_TERMS -> {}
            case DROP_INDEX, DROP -> drop(state.resolve(name), database, state);
            case SET_ALIAS -> {
                deleteAlias(name, state);
                add.accept(ModuleState.alias(name, name(request, 2)));
            }
            case DELETE_ALIAS -> deleteAlias(name, state);
            case UPDATE_SYNONYMS -> add.accept(ModuleState.of(Kind.SYNONYMS, state.resolve(name)));
            case ADD_TERMS -> add.accept(ModuleState.of(Kind.DICTIONARY, name));
            case RESTORE -> add.accept(ModuleState.of(Kind.UNREAD_SEARCH, ""));
            case INTERNAL_UPDATE -> updateFromCoordinator(request, state, add);
        }
    }

    private static void updateFromCoordinator(Request request, LeftBehind state, Consumer<ModuleState> add) {
        String id = new String(request.prefix(1, Math.min(request.length(1), ModuleState.MAX_NAME_BYTES)), ISO_8859_1);
        Matcher prefix = DATABASE_PREFIX.matcher(id);
        boolean hasPrefix = prefix.lookingAt();
        int database = hasPrefix ? Integer.parseInt(prefix.group(1)) : 0;
        String name =
                ModuleState.nameOf(id.substring(hasPrefix ? prefix.end() : 0).getBytes(ISO_8859_1));
        if (new Protobuf(request.view(2)).has(ENTRY_CONTENT)) {
            add.accept(ModuleState.index(name, database));
        } else {
            drop(name, database, state);
        }
    }

    private static void drop(String index, int database, LeftBehind state) {
        state.remove(entry -> entry.equals(ModuleState.index(index, database))
                || entry.equals(ModuleState.of(Kind.SYNONYMS, index))
                || (entry.kind() == Kind.ALIAS && entry.target().equals(index)));
    }

    private static void deleteAlias(String alias, LeftBehind state) {
        state.remove(entry -> entry.kind() == Kind.ALIAS && entry.name().equals(alias));
    }

    private static String name(Request request, int index) {
        return ModuleState.nameOf(request.prefix(index, Math.min(request.length(index), ModuleState.MAX_NAME_BYTES)));
    }
}
