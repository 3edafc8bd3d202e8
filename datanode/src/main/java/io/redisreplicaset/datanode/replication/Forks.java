package io.redisreplicaset.datanode.replication;

import io.redisreplicaset.datanode.replication.ReplicationHistory.Fork;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The earlier replication streams whose writes a data set contains, each up to its fork.
///
/// These are facts about the data, so they stay true in any copy of it. A copy in another set has other offsets, so
/// they allow a partial resync only as part of a [ReplicationHistory].
///
/// @param all latest first, with each replication id once; only the first [ReplicationHistory#MAX_FORKS] are kept
public record Forks(List<Fork> all) {
    public static final Forks NONE = new Forks(List.of());
    private static final Pattern ENTRY = Pattern.compile("([0-9a-f]{40})=([1-9][0-9]{0,17})");

    public Forks {
        Map<ReplicationId, Long> offsets = new LinkedHashMap<>();
        all.forEach(fork -> offsets.merge(fork.id(), fork.offset(), Math::max));
        all = offsets.entrySet().stream()
                .limit(ReplicationHistory.MAX_FORKS)
                .map(entry -> new Fork(entry.getKey(), entry.getValue()))
                .toList();
    }

    public Forks with(Forks later) {
        return new Forks(Stream.concat(later.all.stream(), all.stream()).toList());
    }

    Optional<Long> offsetOf(ReplicationId id) {
        return all.stream()
                .filter(fork -> fork.id().equals(id))
                .map(Fork::offset)
                .findFirst();
    }

    /// The forks of a stream that leaves this one at `offset`.
    Forks cappedAt(long offset) {
        return new Forks(all.stream()
                .map(fork -> new Fork(fork.id(), Math.min(fork.offset(), offset)))
                .toList());
    }

    /// Whether the data has every write of the stream `id` up to and including `offset`.
    public boolean include(ReplicationId id, long offset) {
        return offsetOf(id).filter(fork -> offset < fork).isPresent();
    }

    public String text() {
        return all.stream().map(fork -> fork.id().hex() + "=" + fork.offset()).collect(Collectors.joining(","));
    }

    /// Parses [#text]. A malformed entry proves nothing, and is left out.
    public static Forks parse(String text) {
        return new Forks(Arrays.stream(text.split(",", -1))
                .map(ENTRY::matcher)
                .filter(Matcher::matches)
                .map(entry -> new Fork(new ReplicationId(entry.group(1)), Long.parseLong(entry.group(2))))
                .toList());
    }
}
