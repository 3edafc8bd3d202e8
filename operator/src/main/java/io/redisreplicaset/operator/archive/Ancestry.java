package io.redisreplicaset.operator.archive;

import io.redisreplicaset.operator.text.Digests;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Where the data of an archive came from. It is the name of an empty file, which is written before any other.
///
/// @param millis when the archive began
/// @param identity a digest of the set's identity, which a set that is re-created over its volumes keeps
/// @param parent the archive of an earlier set of the same name, whose data this one continues
public record Ancestry(long millis, String identity, Optional<Parent> parent) {
    public static final String DIRECTORY = "ancestry/";

    private static final int IDENTITY_CHARS = 16;

    private static final Pattern NAME =
            Pattern.compile(DIRECTORY + "(\\d{1,15})-([0-9a-f]{" + IDENTITY_CHARS + "})(?:-(\\d{1,18})-([^/.]+))?");

    /// @param name its directory
    /// @param length its [Lineage.Member#length] when the child began
    public record Parent(String name, long length) {}

    public static String identityOf(String setId) {
        return Digests.sha256(setId).substring(0, IDENTITY_CHARS);
    }

    /// Parses [#path]; empty for any other file.
    public static Optional<Ancestry> parse(String path) {
        return Optional.of(NAME.matcher(path))
                .filter(Matcher::matches)
                .map(name -> new Ancestry(
                        Long.parseLong(name.group(1)),
                        name.group(2),
                        Optional.ofNullable(name.group(4))
                                .map(parent -> new Parent(parent, Long.parseLong(name.group(3))))));
    }

    /// The path in the archive's directory.
    public String path() {
        return DIRECTORY + millis + "-" + identity
                + parent.map(its -> "-" + its.length + "-" + its.name).orElse("");
    }
}
