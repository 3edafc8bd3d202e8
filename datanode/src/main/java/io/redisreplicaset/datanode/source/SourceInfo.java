package io.redisreplicaset.datanode.source;

import io.redisreplicaset.datanode.membership.SourcePosition;
import io.redisreplicaset.datanode.membership.SourceStage;
import io.redisreplicaset.datanode.replication.ReplicationId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The state of the external Redis server being imported, parsed from `INFO`-style `name:value` lines.
///
/// @param end its current replication id and offset
/// @param fork the last position under its previous replication id, if it has one
/// @param isSet whether the server belongs to another of our replica sets
/// @param hasYielded whether that replica set rejects writes, even after a failover
/// @param isClosed whether an import has blocked the server's writes. For Redis, this is known only after the extra
///     CONFIG GET and INFO queries in [#SURVEY]
/// @param scripts whether Lua scripts can write despite that block; known only after the same queries
/// @param takeover the last safe cut-over to that replica set
public record SourceInfo(
        boolean isMaster,
        SourcePosition end,
        Optional<SourcePosition> fork,
        boolean isSet,
        boolean hasYielded,
        boolean isClosed,
        Scripts scripts,
        Optional<Takeover> takeover) {
    static final String FENCE_SETTING = "min-replicas-to-write";
    static final String FENCE_VALUE = "1000000";

    /// Queries sent to the external Redis server before an import blocks its writes. They show whether writes are
    /// already blocked, and whether Lua scripts could still write afterwards.
    static final List<List<String>> SURVEY =
            List.of(List.of("CONFIG", "GET", FENCE_SETTING), List.of("INFO", "server"), List.of("INFO", "memory"));

    /// Whether Lua scripts can still write to the external Redis server after an import has blocked its writes. The
    /// block uses `min-replicas-to-write`, which scripts ignore before Redis 7.0.
    public enum Scripts {
        OBEY_FENCE,
        /// The external Redis server is older than 7.0, so Lua scripts could write despite
        /// `min-replicas-to-write`. However, its script cache is empty.
        WOULD_PASS_FENCE,
        PASS_FENCE
    }

    /// Parses the external server's INFO reply.
    ///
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
                        "INFO replication: expected master_replid and master_repl_offset, got an answer without them"));
        boolean yields = SourceStage.YIELDED.word().equals(fields.get("source_stage"));
        return new SourceInfo(
                "master".equals(fields.get("role")),
                end,
                position(fields, "master_replid2", "second_repl_offset", 1),
                fields.containsKey("set_id"),
                yields && "1".equals(fields.get("source_settled")),
                yields || FENCE_VALUE.equals(fields.get(FENCE_SETTING)),
                scripts(fields),
                Takeover.parse(fields.getOrDefault("source_takeover", "")));
    }

    private static Scripts scripts(Map<String, String> fields) {
        if (!fields.getOrDefault("redis_version", "").matches("[1-6]\\..*")) {
            return Scripts.OBEY_FENCE;
        }
        return "0".equals(fields.get("number_of_cached_scripts")) ? Scripts.WOULD_PASS_FENCE : Scripts.PASS_FENCE;
    }

    /// Parses a replication id and offset from two INFO fields; empty if either is invalid.
    ///
    /// @param beyond subtracted from the offset: 1 for `second_repl_offset`, which points one byte past the end
    private static Optional<SourcePosition> position(Map<String, String> fields, String id, String offset, int beyond) {
        String hex = fields.getOrDefault(id, "");
        String number = fields.getOrDefault(offset, "");
        return ReplicationId.isWellFormed(hex) && number.matches("[0-9]{1,18}") && Long.parseLong(number) >= beyond
                ? Optional.of(new SourcePosition(new ReplicationId(hex), Long.parseLong(number) - beyond))
                : Optional.empty();
    }

    /// Whether the external Redis server still has the replication history that we have followed up to position
    /// `held`. That position may be ahead of the offset in this INFO reply.
    boolean continues(SourcePosition held) {
        return end.id().equals(held.id()) || includes(held);
    }

    /// Whether the external Redis server has every write up to the replication position `held`.
    public boolean includes(SourcePosition held) {
        return end.includes(held) || fork.filter(last -> last.includes(held)).isPresent();
    }
}
