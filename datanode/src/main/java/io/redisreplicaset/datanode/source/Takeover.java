package io.redisreplicaset.datanode.source;

import io.redisreplicaset.datanode.membership.SourcePosition;
import io.redisreplicaset.datanode.replication.ReplicationId;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A safe cut-over from a set that yielded, as the set that took over records it. At `position` of its own replication
/// stream it had exactly the data with which the other one yielded, so that one can follow it from there.
///
/// @param yieldId the random id that the other set gave its yield
public record Takeover(String yieldId, SourcePosition position) {
    private static final Pattern TEXT = Pattern.compile("([0-9a-f]{40}),([0-9a-f]{40}),([0-9]{1,18})(,.*)?");

    /// Parses [#text]; empty if it is malformed.
    public static Optional<Takeover> parse(String text) {
        return Optional.of(TEXT.matcher(text))
                .filter(Matcher::matches)
                .map(parts -> new Takeover(
                        parts.group(1),
                        new SourcePosition(new ReplicationId(parts.group(2)), Long.parseLong(parts.group(3)))));
    }

    public String text() {
        return yieldId + "," + position.id().hex() + "," + position.offset();
    }
}
