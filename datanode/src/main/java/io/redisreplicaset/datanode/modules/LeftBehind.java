package io.redisreplicaset.datanode.modules;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.redisreplicaset.datanode.modules.ModuleState.Kind;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/// The module state that the data's origin has, and this server does not. In doubt, it lists too much.
public final class LeftBehind {
    /// Bounds the heap and the RDB aux field to a few hundred kilobytes.
    static final int MAX_ENTRIES = 1_000;

    /// Bounds each status reply.
    static final int MAX_DESCRIBED = 100;

    private static final String OVERFLOW = "+";
    private static final int FIELDS = 4;

    private final NavigableSet<ModuleState> entries = new TreeSet<>();

    /// Whether an entry was not kept. It can then never be known that the list is complete again.
    private boolean hasOverflowed;

    /// Parses [#text]. An entry that cannot be parsed, as from a later release, counts as not kept.
    public static LeftBehind parse(String text) {
        LeftBehind parsed = new LeftBehind();
        text.lines().forEach(line -> {
            try {
                parsed.add(parseEntry(line));
            } catch (IllegalArgumentException _) {
                parsed.hasOverflowed = true;
            }
        });
        return parsed;
    }

    private static ModuleState parseEntry(String line) {
        String[] fields = line.split(",", -1);
        if (fields.length != FIELDS) {
            throw new IllegalArgumentException("expected " + FIELDS + " fields");
        }
        return new ModuleState(
                Kind.valueOf(fields[0]), decode(fields[1]), decode(fields[2]), Integer.parseInt(fields[3]));
    }

    public String text() {
        List<String> lines = new ArrayList<>();
        for (ModuleState entry : entries) {
            lines.add(
                    entry.kind() + "," + encode(entry.name()) + "," + encode(entry.target()) + "," + entry.database());
        }
        if (hasOverflowed) {
            lines.add(OVERFLOW);
        }
        return String.join("\n", lines);
    }

    private static String encode(String name) {
        return Base64.getEncoder().encodeToString(name.getBytes(UTF_8));
    }

    /// A file may have been edited, so the name is checked again.
    private static String decode(String base64) {
        return ModuleState.checkedName(Base64.getDecoder().decode(base64));
    }

    public boolean isEmpty() {
        return entries.isEmpty() && !hasOverflowed;
    }

    /// Returns whether the entry is new and was kept.
    public boolean add(ModuleState entry) {
        if (entries.size() >= MAX_ENTRIES && !entries.contains(entry)) {
            hasOverflowed = true;
            return false;
        }
        return entries.add(entry);
    }

    public void addAll(LeftBehind other) {
        other.entries.forEach(this::add);
        hasOverflowed |= other.hasOverflowed;
    }

    /// Applies a `FLUSHDB`. RediSearch drops all its state, which belongs to database 0, and valkey-search drops the
    /// indexes of that database.
    public void flush(int database) {
        remove(entry -> switch (entry.kind()) {
            case INDEX, ALIAS, SYNONYMS, DICTIONARY -> entry.database() == database;
            case UNREAD_SEARCH, AUX, KEY_METADATA -> false;
        });
    }

    void remove(Predicate<ModuleState> condition) {
        entries.removeIf(condition);
    }

    /// The search index that a command means, which may name it by an alias.
    String resolve(String name) {
        if (entries.contains(ModuleState.index(name, 0))) {
            return name;
        }
        ModuleState alias = entries.ceiling(ModuleState.alias(name, ""));
        return alias != null && alias.kind() == Kind.ALIAS && alias.name().equals(name) ? alias.target() : name;
    }

    /// Describes the entries, search indexes first. If there are too many, the last text counts the rest.
    public List<String> describe() {
        List<String> texts = new ArrayList<>();
        entries.stream().limit(MAX_DESCRIBED).forEach(entry -> texts.add(entry.describe()));
        int rest = entries.size() - texts.size();
        if (hasOverflowed) {
            texts.add("more that are not listed");
        } else if (rest > 0) {
            texts.add(rest + " more");
        }
        return texts;
    }
}
