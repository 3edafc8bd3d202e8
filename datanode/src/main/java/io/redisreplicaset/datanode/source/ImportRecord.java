package io.redisreplicaset.datanode.source;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.redisreplicaset.datanode.membership.SourcePosition;
import io.redisreplicaset.datanode.replication.ReplicationId;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The record of a set's last import. It is kept with the data, so every later master reports the same.
///
/// @param id random, and new for each import; part of the set's [Successor] id
/// @param source the `host:port` that the data came from; empty if nothing was imported
/// @param result empty until the cut-over
public record ImportRecord(String id, String source, Optional<Result> result) {
    private static final String BASE64 = "([A-Za-z0-9+/=]*)";
    private static final String RESULT = "([a-z]+),(?:([0-9a-f]{40}),([0-9]{1,18})|,)," + BASE64 + "(?:,.*)?";
    private static final Pattern TEXT = Pattern.compile("([0-9a-f]{40})," + BASE64 + "(?:," + RESULT + ")?");

    /// @param kind `safe`, `unfenced` or `forced`
    /// @param position the position reached in the source's stream; empty if nothing was imported
    /// @param note the outcome, for the user
    public record Result(String kind, Optional<SourcePosition> position, String note) {}

    /// Parses [#text]; empty if it is malformed.
    public static Optional<ImportRecord> parse(String text) {
        Matcher parts = TEXT.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        Optional<SourcePosition> position = Optional.ofNullable(parts.group(4))
                .map(id -> new SourcePosition(new ReplicationId(id), Long.parseLong(parts.group(5))));
        try {
            Optional<String> kind = Optional.ofNullable(parts.group(3));
            Optional<Result> result = kind.map(word -> new Result(word, position, decode(parts.group(6))));
            return Optional.of(new ImportRecord(parts.group(1), decode(parts.group(2)), result));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    public String text() {
        return id + "," + encode(source) + result.map(ImportRecord::resultText).orElse("");
    }

    private static String resultText(Result result) {
        String position =
                result.position().map(at -> at.id().hex() + "," + at.offset()).orElse(",");
        return "," + result.kind() + "," + position + "," + encode(result.note());
    }

    private static String encode(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    private static String decode(String base64) {
        return new String(Base64.getDecoder().decode(base64), UTF_8);
    }
}
