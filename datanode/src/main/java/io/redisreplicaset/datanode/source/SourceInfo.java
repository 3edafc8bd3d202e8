package io.redisreplicaset.datanode.source;

import io.redisreplicaset.datanode.membership.SourcePosition;
import io.redisreplicaset.datanode.membership.SourceStage;
import io.redisreplicaset.datanode.replication.ReplicationId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What the source says of itself, in lines of a name, a colon and a value, as those of `INFO`.
///
/// @param end of its history
/// @param fork the last place that it shares with the history before, if it went on from one
/// @param isSet it is the node of another set
/// @param hasYielded that set takes no writes any more, whichever of its nodes becomes master
/// @param isClosed the fence of a cut-over stands there. A Redis tells that only in its answer to [#SURVEY]
/// @param scripts told only in the answer to [#SURVEY]
public record SourceInfo(
        boolean isMaster,
        SourcePosition end,
        Optional<SourcePosition> fork,
        boolean isSet,
        boolean hasYielded,
        boolean isClosed,
        Scripts scripts) {
    static final String FENCE_SETTING = "min-replicas-to-write";
    static final String FENCE_VALUE = "1000000";

    /// What a cut-over asks before it relies on a fence.
    static final List<List<String>> SURVEY =
            List.of(List.of("CONFIG", "GET", FENCE_SETTING), List.of("INFO", "server"), List.of("INFO", "memory"));

    /// Before 7.0 Redis lets a script write whatever `min-replicas-to-write` says.
    public enum Scripts {
        OBEY_FENCE,
        /// They would pass it, and the source has none.
        WOULD_PASS_FENCE,
        PASS_FENCE
    }

    /// @throws IllegalArgumentException it tells of no history that could be followed
    public static SourceInfo parse(String text) {
        Map<String, String> fields = new HashMap<>();
        for (String line : text.lines().toList()) {
            String[] halves = line.split(":", 2);
            if (halves.length == 2) {
                fields.put(halves[0], halves[1]);
            }
        }
        SourcePosition end = position(fields, "master_replid", "master_repl_offset", 0)
                .orElseThrow(() -> new IllegalArgumentException(
                        "INFO replication: wanted master_replid and master_repl_offset, got an answer without them"));
        boolean yields = SourceStage.YIELDED.word().equals(fields.get("source_stage"));
        return new SourceInfo(
                "master".equals(fields.get("role")),
                end,
                position(fields, "master_replid2", "second_repl_offset", 1),
                fields.containsKey("set_id"),
                yields && "1".equals(fields.get("source_settled")),
                yields || FENCE_VALUE.equals(fields.get(FENCE_SETTING)),
                scripts(fields));
    }

    private static Scripts scripts(Map<String, String> fields) {
        if (!fields.getOrDefault("redis_version", "").matches("[1-6]\\..*")) {
            return Scripts.OBEY_FENCE;
        }
        return "0".equals(fields.get("number_of_cached_scripts")) ? Scripts.WOULD_PASS_FENCE : Scripts.PASS_FENCE;
    }

    /// @param beyond how far the field's offset lies behind the place that is meant
    private static Optional<SourcePosition> position(Map<String, String> fields, String id, String offset, int beyond) {
        String hex = fields.getOrDefault(id, "");
        String number = fields.getOrDefault(offset, "");
        return ReplicationId.isWellFormed(hex) && number.matches("[0-9]{1,18}") && Long.parseLong(number) >= beyond
                ? Optional.of(new SourcePosition(new ReplicationId(hex), Long.parseLong(number) - beyond))
                : Optional.empty();
    }

    /// Whether the source's history goes on from that position, which may be later than this answer.
    boolean continues(SourcePosition held) {
        return end.id().equals(held.id()) || includes(held);
    }

    /// Whether everything up to that position is a part of the source's history.
    public boolean includes(SourcePosition held) {
        return end.includes(held) || fork.filter(last -> last.includes(held)).isPresent();
    }
}
