package io.redisreplicaset.datanode.persistence.digest;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The result of a [DigestWriter].
///
/// @param data covers everything but expiry times, of which it has only whether there is one
/// @param expiries covers the expiry times. They are separate because each member computes its own from the relative
///     TTLs that a source older than Redis 7.0 replicates
public record Digest(long keys, String data, String expiries) {
    /// Increase it with any change to the result. Digests of different formats are not compared.
    public static final int FORMAT = 1;

    /// The name of the aux field and of the state record that hold a [#text].
    public static final String FIELD = "replicaset-digest";

    private static final Pattern TEXT = Pattern.compile(FORMAT + ",(\\d{1,18}),([0-9a-f]{32}),([0-9a-f]{32})");

    public String text() {
        return FORMAT + "," + keys + "," + data + "," + expiries;
    }

    /// Empty unless it is the [#text] of a digest in this release's format.
    public static Optional<Digest> parse(String text) {
        return Optional.of(TEXT.matcher(text))
                .filter(Matcher::matches)
                .map(parts -> new Digest(Long.parseLong(parts.group(1)), parts.group(2), parts.group(3)));
    }
}
