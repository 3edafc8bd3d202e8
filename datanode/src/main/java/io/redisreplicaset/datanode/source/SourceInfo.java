package io.redisreplicaset.datanode.source;

import io.redisreplicaset.datanode.membership.SourcePosition;
import io.redisreplicaset.datanode.membership.SourceStage;
import io.redisreplicaset.datanode.replication.ReplicationId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The source server's state, parsed from `INFO`-style `name:value` lines.
///
/// @param end its current replication id and offset
/// @param fork the last position under its previous replication id, if it has one
/// @param isSet whether it is a member of another replica set
/// @param hasYielded whether that replica set rejects writes, even after a failover
/// @param isClosed whether a cut-over has fenced it. Redis reports this only in the reply to [#SURVEY]
/// @param scripts whether scripts can bypass the fence; reported only in the reply to [#SURVEY]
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

    /// The queries that a cut-over sends to the source to check whether its writes are already blocked, and whether
    /// scripts could bypass that.
    static final List<List<String>> SURVEY =
            List.of(List.of("CONFIG", "GET", FENCE_SETTING), List.of("INFO", "server"), List.of("INFO", "memory"));

    /// Whether Lua scripts can still write to a source whose writes are blocked with `min-replicas-to-write`.
    /// Before Redis 7.0 they ignore that setting.
    public enum Scripts {
        OBEY_FENCE,
        /// Scripts would bypass `min-replicas-to-write`, but the source has none cached.
        WOULD_PASS_FENCE,
        PASS_FENCE
    }

    /// @throws IllegalArgumentException the text has no valid replication id and offset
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

    /// Parses a replication id and offset from two INFO fields; empty if either is invalid.
    ///
    /// @param beyond the amount to subtract from the reported offset
    private static Optional<SourcePosition> position(Map<String, String> fields, String id, String offset, int beyond) {
        String hex = fields.getOrDefault(id, "");
        String number = fields.getOrDefault(offset, "");
        return ReplicationId.isWellFormed(hex) && number.matches("[0-9]{1,18}") && Long.parseLong(number) >= beyond
                ? Optional.of(new SourcePosition(new ReplicationId(hex), Long.parseLong(number) - beyond))
                : Optional.empty();
    }

    /// Whether the source's replication stream continues from `held`, which may be newer than this INFO reply.
    boolean continues(SourcePosition held) {
        return end.id().equals(held.id()) || includes(held);
    }

    /// Whether the source's replication history contains everything up to `held`.
    public boolean includes(SourcePosition held) {
        return end.includes(held) || fork.filter(last -> last.includes(held)).isPresent();
    }
}
