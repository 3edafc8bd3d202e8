package io.redisreplicaset.datanode.source;

import io.redisreplicaset.datanode.membership.SourcePosition;
import io.redisreplicaset.datanode.membership.SourceStage;
import io.redisreplicaset.datanode.replication.Forks;
import io.redisreplicaset.datanode.replication.ReplicationId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// The state of the external Redis server being imported, parsed from `INFO`-style `name:value` lines.
///
/// @param end its current replication id and offset
/// @param forks the earlier replication ids that it continues. Redis names at most one
/// @param isSet whether the server belongs to another of our replica sets
/// @param hasYielded whether that replica set rejects writes, even after a failover
/// @param closure whether a cut-over has blocked the server's writes. For Redis, this needs the reply to [#GET_FENCE]
/// @param namesSuccessors whether that replica set accepts the arguments of `REPLICASET YIELD`
/// @param yieldObstacle why that replica set could not commit a yield now
/// @param scripts whether Lua scripts can write despite that block; known only after the queries in [#SURVEY]
/// @param takeover the last safe cut-over to that replica set
/// @param keys the number of keys in all databases; empty without `INFO keyspace`
/// @param chain this server and those that it follows
/// @param followsClosed whether it is a standby whose own source has been closed for another set
public record SourceInfo(
        boolean isMaster,
        SourcePosition end,
        Forks forks,
        boolean isSet,
        boolean hasYielded,
        Closure closure,
        boolean namesSuccessors,
        Optional<String> yieldObstacle,
        Scripts scripts,
        Optional<Takeover> takeover,
        Optional<Long> keys,
        SourceChain chain,
        boolean followsClosed) {
    static final String FENCE_SETTING = "min-replicas-to-write";
    public static final List<String> GET_FENCE = List.of("CONFIG", "GET", FENCE_SETTING);

    private static final Pattern DATABASE_KEYS = Pattern.compile("(?m)^db[0-9]+:keys=([0-9]{1,12})");

    /// Queries sent to the external Redis server before an import blocks its writes. They show whether writes are
    /// already blocked, and whether Lua scripts could still write afterwards.
    static final List<List<String>> SURVEY = List.of(GET_FENCE, List.of("INFO", "server"), List.of("INFO", "memory"));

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
        SourcePosition end = position(fields, "master_replid", "master_repl_offset")
                .orElseThrow(() -> new IllegalArgumentException(
                        "INFO replication: expected master_replid and master_repl_offset, got an answer without them"));
        boolean yields = SourceStage.YIELDED.word().equals(fields.get("source_stage"));
        return new SourceInfo(
                "master".equals(fields.get("role")),
                end,
                forks(fields),
                fields.containsKey("set_id"),
                yields && "1".equals(fields.get("source_settled")),
                yields ? yieldOf(fields) : fenceOf(fields),
                fields.containsKey("yield_obstacle"),
                yieldObstacle(fields),
                scripts(fields),
                Takeover.parse(fields.getOrDefault("source_takeover", "")),
                keys(text),
                SourceChain.behind(end.id(), fields.getOrDefault("source_chain", "")),
                "other".equals(fields.get("source_closed")));
    }

    private static Closure yieldOf(Map<String, String> fields) {
        return Successor.of(fields.getOrDefault("successor_id", ""), fields.getOrDefault("successor_name", ""))
                .<Closure>map(Closure.Yielded::new)
                .orElseGet(Closure.Unnamed::new);
    }

    private static Closure fenceOf(Map<String, String> fields) {
        if (fields.containsKey("set_id")) {
            return new Closure.Open();
        }
        if (!fields.containsKey(FENCE_SETTING)) {
            // Redis shows this field only while the setting is in effect.
            return fields.containsKey("min_slaves_good_slaves") ? new Closure.Unknown() : new Closure.Open();
        }
        long value = number(fields, FENCE_SETTING).orElse(0L);
        if (value < Closure.UNNAMED_FENCE) {
            return new Closure.Open();
        }
        return value == Closure.UNNAMED_FENCE ? new Closure.Unnamed() : new Closure.Fenced(value);
    }

    /// An older release makes no forecast. Its replicas are counted instead, of which this set is one.
    private static Optional<String> yieldObstacle(Map<String, String> fields) {
        if (fields.containsKey("yield_obstacle")) {
            return Optional.ofNullable(fields.get("yield_obstacle")).filter(why -> !why.isEmpty());
        }
        long needed = number(fields, "write_quorum").orElse(0L);
        return number(fields, "connected_slaves")
                .filter(replicas -> needed > 1 && replicas < needed)
                .map(_ -> "too few of its replicas are connected");
    }

    private static Optional<Long> keys(String text) {
        long keys = DATABASE_KEYS
                .matcher(text)
                .results()
                .mapToLong(database -> Long.parseLong(database.group(1)))
                .sum();
        return Optional.of(keys).filter(_ -> text.contains("# Keyspace"));
    }

    private static Optional<Long> number(Map<String, String> fields, String name) {
        return Optional.ofNullable(fields.get(name))
                .filter(digits -> digits.matches("[0-9]{1,18}"))
                .map(Long::valueOf);
    }

    private static Forks forks(Map<String, String> fields) {
        String last = fields.getOrDefault("master_replid2", "") + "=" + fields.getOrDefault("second_repl_offset", "");
        return Forks.parse(last + "," + fields.getOrDefault("repl_forks", ""));
    }

    private static Scripts scripts(Map<String, String> fields) {
        if (!fields.getOrDefault("redis_version", "").matches("[1-6]\\..*")) {
            return Scripts.OBEY_FENCE;
        }
        return "0".equals(fields.get("number_of_cached_scripts")) ? Scripts.WOULD_PASS_FENCE : Scripts.PASS_FENCE;
    }

    /// Parses a replication id and offset from two INFO fields; empty if either is invalid.
    private static Optional<SourcePosition> position(Map<String, String> fields, String id, String offset) {
        String hex = fields.getOrDefault(id, "");
        return number(fields, offset)
                .filter(_ -> ReplicationId.isWellFormed(hex))
                .map(number -> new SourcePosition(new ReplicationId(hex), number));
    }

    /// Whether the external Redis server still has the replication history that we have followed up to position
    /// `held`. That position may be ahead of the offset in this INFO reply.
    boolean continues(SourcePosition held) {
        return end.id().equals(held.id()) || includes(held);
    }

    /// Whether the external Redis server has every write up to the replication position `held`.
    public boolean includes(SourcePosition held) {
        return end.includes(held) || includesEarlier(held);
    }

    /// Whether a fork or the takeover record proves that the server has every write up to `held`. The takeover record
    /// outlasts any number of forks.
    boolean includesEarlier(SourcePosition held) {
        return forks.include(held.id(), held.offset())
                || takeover.filter(last -> last.position().includes(held)).isPresent();
    }
}
