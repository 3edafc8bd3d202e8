package io.redisreplicaset.datanode.modules;

import io.redisreplicaset.datanode.modules.ModuleState.Kind;
import java.nio.ByteBuffer;
import java.util.function.Consumer;

/// Reads the names in the aux records of RediSearch 2.0 and later. Strings end with a NUL.
///
/// ```
///   index       name, flags, list of fields, rule, [list of stop words], [list of synonyms], timeout, list of aliases
///   field       name, optional path, types, options, numbers…, [tag separator, numbers…]
///   rule        key type, list of prefixes, 4 optional strings, score, language, [whether to index all keys]
///   synonym     term, list of groups
///   dictionary  name, list of (term, score)
/// ```
/// Most versions of the format only add numbers to a field. These are skipped without being counted.
final class RediSearchAux {
    private static final int FIRST_VERSION_WITH_PATHS = 18;
    private static final int FIRST_VERSION_WITH_INDEX_ALL = 24;
    private static final long HAS_STOP_WORDS = 0x08;
    private static final long HAS_SYNONYMS = 0x100;
    private static final long TAG_TYPE = 0x08;
    private static final long DYNAMIC_OPTION = 0x10;
    private static final int OPTIONAL_RULE_STRINGS = 4;

    private final AuxCursor in;
    private final Consumer<ModuleState> found;

    RediSearchAux(AuxCursor in, Consumer<ModuleState> found) {
        this.in = in;
        this.found = found;
    }

    AuxCursor indexes(int version) {
        in.list(then -> name(name -> index(name, version, then)), () -> {});
        return in;
    }

    AuxCursor dictionaries() {
        in.list(then -> name(name -> dictionary(name, then)), () -> {});
        return in;
    }

    private void dictionary(String name, Runnable then) {
        found.accept(ModuleState.of(Kind.DICTIONARY, name));
        in.list(next -> in.skipText(() -> in.real(next)), then);
    }

    private void index(String name, int version, Runnable then) {
        found.accept(ModuleState.index(name, 0));
        in.integer(flags -> {
            Runnable aliases = () -> in.integer(_ -> aliases(name, then));
            Runnable synonyms = (flags & HAS_SYNONYMS) == 0 ? aliases : () -> synonyms(name, aliases);
            Runnable stopWords = (flags & HAS_STOP_WORDS) == 0 ? synonyms : () -> in.list(in::skipText, synonyms);
            in.list(next -> field(version, next), () -> rule(version, stopWords));
        });
    }

    private void field(int version, Runnable then) {
        Runnable rest = () -> in.integer(types -> in.integer(options -> {
            boolean hasSeparator = (types & TAG_TYPE) != 0 || (options & DYNAMIC_OPTION) != 0;
            in.skipNumbers(hasSeparator ? () -> in.skipText(() -> in.skipNumbers(then)) : then);
        }));
        in.skipText(version < FIRST_VERSION_WITH_PATHS ? rest : () -> optionalText(rest));
    }

    private void rule(int version, Runnable then) {
        int integers = version < FIRST_VERSION_WITH_INDEX_ALL ? 1 : 2;
        Runnable defaults = () -> in.real(() -> in.repeat(integers, next -> in.integer(_ -> next.run()), then));
        in.skipText(() -> in.list(in::skipText, () -> in.repeat(OPTIONAL_RULE_STRINGS, this::optionalText, defaults)));
    }

    private void synonyms(String index, Runnable then) {
        found.accept(ModuleState.of(Kind.SYNONYMS, index));
        in.list(next -> in.skipText(() -> in.list(in::skipText, next)), then);
    }

    private void aliases(String index, Runnable then) {
        in.list(
                next -> name(alias -> {
                    found.accept(ModuleState.alias(alias, index));
                    next.run();
                }),
                then);
    }

    /// An optional string is a list of at most one.
    private void optionalText(Runnable then) {
        in.list(in::skipText, then);
    }

    private void name(Consumer<String> then) {
        in.text(text -> then.accept(withoutNul(text)));
    }

    private static String withoutNul(ByteBuffer text) {
        byte[] name = new byte[Math.clamp(text.remaining() - 1L, 0, ModuleState.MAX_NAME_BYTES)];
        text.get(name);
        return ModuleState.nameOf(name);
    }
}
