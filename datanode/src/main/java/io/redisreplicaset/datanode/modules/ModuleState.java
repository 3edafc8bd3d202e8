package io.redisreplicaset.datanode.modules;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Comparator;
import java.util.HexFormat;
import java.util.regex.Pattern;
import java.util.zip.CRC32;

/// One piece of a module's state that is not the value of a key.
///
/// @param name from [#nameOf], so it is short and safe to print
/// @param target for an alias, the name of its search index; otherwise empty
/// @param database of a search index; otherwise 0
public record ModuleState(Kind kind, String name, String target, int database) implements Comparable<ModuleState> {
    /// The most bytes of a name that [#nameOf] needs.
    public static final int MAX_NAME_BYTES = 4096;

    private static final int MAX_SHOWN_CHARACTERS = 64;
    private static final int CHECKSUM_CHARACTERS = 9;

    /// Control and formatting characters could forge a line or steer a terminal, and a quote could end the name.
    private static final Pattern UNSAFE = Pattern.compile("[\\p{C}\\p{Zl}\\p{Zp}'\\uFFFD]");

    private static final Comparator<ModuleState> ORDER = Comparator.comparing(ModuleState::kind)
            .thenComparing(ModuleState::name)
            .thenComparing(ModuleState::target)
            .thenComparingInt(ModuleState::database);

    /// The constants' names are stored in RDB files.
    public enum Kind {
        INDEX,
        ALIAS,
        /// Has the name of its search index.
        SYNONYMS,
        DICTIONARY,
        /// Search indexes or dictionaries in a format that cannot be read. Has no name.
        UNREAD_SEARCH,
        /// Has the name of the module's type.
        AUX,
        /// Has the name of the metadata class.
        KEY_METADATA
    }

    public static ModuleState of(Kind kind, String name) {
        return new ModuleState(kind, name, "", 0);
    }

    public static ModuleState index(String name, int database) {
        return new ModuleState(Kind.INDEX, name, "", database);
    }

    public static ModuleState alias(String name, String index) {
        return new ModuleState(Kind.ALIAS, name, index, 0);
    }

    /// Makes a user's name printable. If that changes it, a checksum keeps it apart from similar names.
    public static String nameOf(byte[] bytes) {
        int length = Math.min(bytes.length, MAX_NAME_BYTES);
        String text = new String(bytes, 0, length, UTF_8);
        int characters = Math.min(text.codePointCount(0, text.length()), MAX_SHOWN_CHARACTERS);
        String shown = UNSAFE.matcher(text.substring(0, text.offsetByCodePoints(0, characters)))
                .replaceAll("?");
        if (shown.equals(text)) {
            return text;
        }
        CRC32 checksum = new CRC32();
        checksum.update(bytes, 0, length);
        return shown + "#" + HexFormat.of().toHexDigits((int) checksum.getValue());
    }

    /// Accepts a stored result of [#nameOf], and makes any other name printable.
    static String checkedName(byte[] stored) {
        String text = new String(stored, UTF_8);
        boolean isSafe = text.codePointCount(0, text.length()) <= MAX_SHOWN_CHARACTERS + CHECKSUM_CHARACTERS
                && !UNSAFE.matcher(text).find();
        return isSafe ? text : nameOf(stored);
    }

    /// Such as `search index 'items'`.
    public String describe() {
        return switch (kind) {
            case INDEX -> "search index '" + name + "'" + (database == 0 ? "" : " of database " + database);
            case ALIAS -> "alias '" + name + "' of search index '" + target + "'";
            case SYNONYMS -> "synonyms of search index '" + name + "'";
            case DICTIONARY -> "search dictionary '" + name + "'";
            case UNREAD_SEARCH -> "search indexes or dictionaries whose names cannot be read";
            case AUX -> "auxiliary data of module '" + name + "'";
            case KEY_METADATA -> "key metadata of module class '" + name + "'";
        };
    }

    @Override
    public int compareTo(ModuleState other) {
        return ORDER.compare(this, other);
    }
}
