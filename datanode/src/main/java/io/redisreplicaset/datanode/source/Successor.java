package io.redisreplicaset.datanode.source;

import java.util.Optional;
import java.util.regex.Pattern;

/// The set to which a source gives up its writes.
///
/// @param id identifies one import of that set. It survives that set's failovers, but a later import has another id,
///     so one yield can't make two primaries
/// @param name for messages only; two sets may have the same name
public record Successor(String id, String name) {
    private static final Pattern ID = Pattern.compile("[A-Za-z0-9.-]{1,128}");
    private static final Pattern NAME = Pattern.compile("[!-~]{1,320}");

    /// The number of distinct fence values. The largest still fits a C `int`.
    private static final int FENCE_VALUES = 2_000_000_000;

    /// @throws IllegalArgumentException names the invalid field
    public Successor {
        id = requireId(id);
        name = requireName(name);
    }

    static String requireId(String id) {
        if (!ID.matcher(id).matches()) {
            throw new IllegalArgumentException(
                    "successor id: expected 1 to 128 characters of A-Z a-z 0-9 . -, got '" + id + "'");
        }
        return id;
    }

    static String requireName(String name) {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException(
                    "successor name: expected 1 to 320 printable characters without spaces, got '" + name + "'");
        }
        return name;
    }

    /// Returns empty if either part is invalid.
    static Optional<Successor> of(String id, String name) {
        return ID.matcher(id).matches() && NAME.matcher(name).matches()
                ? Optional.of(new Successor(id, name))
                : Optional.empty();
    }

    /// Parses [#text]; empty if it is malformed.
    public static Optional<Successor> parse(String text) {
        String[] parts = text.split(",", 2);
        return parts.length == 2 ? of(parts[0], parts[1]) : Optional.empty();
    }

    public String text() {
        return id + "," + name;
    }

    /// The `min-replicas-to-write` with which this successor closes a Redis server. Redis has no other place for the
    /// owner of the fence that is saved and removed together with it.
    long fenceValue() {
        return Closure.UNNAMED_FENCE + 1 + Math.floorMod(id.hashCode(), FENCE_VALUES);
    }
}
