package io.redisreplicaset.operator.shardcoordinator;

import io.redisreplicaset.operator.api.SourceStatus;
import io.redisreplicaset.operator.node.RespReply;
import io.redisreplicaset.operator.source.SourceAccess;
import java.io.IOException;
import java.net.ProtocolException;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Closes one node of the Redis Cluster being imported to writes. The closure names the importing set, if `access`
/// has its ID, so that a second set cannot take it for its own. See `docs/development/node-protocol.md`.
final class SourceFence {
    private static final String SETTING = "min-replicas-to-write";

    /// The lowest value that closes a source. It names no set. The shards' data nodes derive the same values.
    private static final long NAMELESS = 1_000_000;

    private static final int NAMED_VALUES = 2_000_000_000;
    private static final Pattern BEFORE_REDIS_7 = Pattern.compile("(?m)^redis_version:[1-6]\\.");

    private final SourceConnection connection;
    private final String id;
    private final String name;
    private final boolean ownsSlots;

    SourceFence(SourceConnection connection, SourceAccess.Known access, boolean ownsSlots) {
        this.ownsSlots = ownsSlots;
        this.connection = connection;
        this.id = access.field("self-id");
        this.name = access.field("self-name");
    }

    /// Fails unless [#close] would stop all writes, and no other cut-over has closed the node.
    ///
    /// @param ownsNameless whether a closure without a name is known to be this set's
    void check(boolean ownsNameless) throws IOException {
        Map<String, String> set = setInfo();
        if (!set.containsKey("set_role")) {
            long found = setting();
            boolean isOwn = found == NAMELESS ? ownsNameless : found == value();
            if (found >= NAMELESS && !isOwn) {
                throw closedByAnother();
            }
            prepareRedis();
            return;
        }
        // The extra argument makes this an error that changes nothing, and permissions are checked first.
        if (connection.exchange(List.of("REPLICASET", "YIELD", "check")) instanceof RespReply.Failure(String error)
                && error.startsWith("NOPERM")) {
            throw new ProtocolException("REPLICASET YIELD failed with %.200s".formatted(error));
        }
        String obstacle = set.getOrDefault("yield_obstacle", "");
        boolean isOwn = set.containsKey("successor_id") ? id.equals(set.get("successor_id")) : ownsNameless;
        if (hasYielded(set) && !isOwn) {
            throw new ProtocolException("it has already yielded to %.200s"
                    .formatted(set.getOrDefault("successor_name", SourceStatus.UNKNOWN_SUCCESSOR)));
        } else if (!hasYielded(set) && !obstacle.isEmpty()) {
            throw new ProtocolException("it could not commit a yield: %.200s".formatted(obstacle));
        } else if (!hasYielded(set) && movesSlots(set)) {
            throw new ProtocolException("it is migrating slots or deleting their keys; wait until that has ended");
        }
    }

    /// Such a shard refuses to yield, or changes the slots that the import follows.
    private static boolean movesSlots(Map<String, String> set) {
        return "master".equals(set.get("set_role"))
                && Stream.of("slots_migrating", "slots_hidden_keys")
                        .anyMatch(field -> !set.getOrDefault(field, "0").equals("0"));
    }

    /// Whether the node would accept writes as a master. A replica of a set does not show its stage.
    boolean isOpen() throws IOException {
        Map<String, String> set = setInfo();
        return set.containsKey("set_role") ? mustYield(set) && !hasYielded(set) : setting() < NAMELESS;
    }

    /// A shard without slots has no follower to yield to, and gets no slots from those that have yielded.
    private boolean mustYield(Map<String, String> set) {
        return ownsSlots && "master".equals(set.get("set_role"));
    }

    /// Makes the node refuse writes. A replica keeps replicating, and refuses them once it is promoted. A nameless
    /// closure counts as this set's, because [#check] found no other.
    ///
    /// @return whether that will survive a restart
    boolean close() throws IOException {
        Map<String, String> set = setInfo();
        if (set.containsKey("set_role")) {
            // A shard replicates its yield, and the shard that follows it waits until that is committed.
            if (mustYield(set)) {
                yieldWrites(set);
            }
            return true;
        }
        long found = setting();
        if (found > NAMELESS && found != value()) {
            throw closedByAnother();
        }
        prepareRedis();
        connection.call("CONFIG", "SET", SETTING, Long.toString(value()));
        return !(connection.exchange(List.of("CONFIG", "REWRITE")) instanceof RespReply.Failure);
    }

    /// A release without `yield_obstacle` accepts no name.
    private void yieldWrites(Map<String, String> set) throws IOException {
        if (id.isEmpty()
                || !set.containsKey("yield_obstacle")
                || (hasYielded(set) && !set.containsKey("successor_id"))) {
            connection.call("REPLICASET", "YIELD");
        } else {
            connection.call("REPLICASET", "YIELD", id, name);
        }
    }

    private void prepareRedis() throws IOException {
        if (BEFORE_REDIS_7.matcher(connection.call("INFO", "server")).find()
                && connection.call("INFO", "memory").lines().noneMatch("number_of_cached_scripts:0"::equals)) {
            throw new ProtocolException("it has scripts, whose writes cannot be blocked before Redis 7.0; stop their"
                    + " callers and run SCRIPT FLUSH");
        }
        // A lag of 0 would disable the fence. Setting the default also proves that CONFIG SET is allowed.
        connection.call("CONFIG", "SET", "min-replicas-max-lag", "10");
    }

    private long value() {
        return id.isEmpty() ? NAMELESS : NAMELESS + 1 + Math.floorMod(id.hashCode(), NAMED_VALUES);
    }

    /// Returns 0 if the node does not show the setting.
    private long setting() throws IOException {
        return connection.exchange(List.of("CONFIG", "GET", SETTING))
                                instanceof RespReply.Sequence(List<RespReply> pair)
                        && pair.size() == 2
                        && pair.getLast() instanceof RespReply.Bulk(String value)
                        && value.matches("\\d{1,18}")
                ? Long.parseLong(value)
                : 0;
    }

    /// The fields of `INFO replicaset`, which only a data node of one of our sets has.
    private Map<String, String> setInfo() throws IOException {
        return connection
                .call("INFO", "replicaset")
                .lines()
                .map(line -> line.split(":", 2))
                .filter(halves -> halves.length == 2)
                .collect(Collectors.toMap(halves -> halves[0], halves -> halves[1], (first, _) -> first));
    }

    private static boolean hasYielded(Map<String, String> set) {
        return "yielded".equals(set.get("source_stage"));
    }

    private static ProtocolException closedByAnother() {
        return new ProtocolException(
                "another cut-over has closed it; if no set has taken over, run CONFIG SET " + SETTING + " 0 on it");
    }
}
