package io.redisreplicaset.operator.local;

import io.redisreplicaset.operator.api.DataNodeStatus;
import io.redisreplicaset.operator.api.Durability;
import io.redisreplicaset.operator.api.LastFailoverStatus;
import io.redisreplicaset.operator.api.LinkStatus;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.SourceState;
import io.redisreplicaset.operator.api.SourceStatus;
import io.redisreplicaset.operator.resource.NodeReadiness;
import io.redisreplicaset.operator.text.Table;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.ToIntFunction;

/// Formats a replica set and its nodes as tables, like `kubectl get redisreplicasets -o wide`. Pure.
final class SetColumns {
    private static final List<String> SET_HEADER = List.of(
            "NAME", "REPLICAS", "READY", "MASTER", "PHASE", "AGE", "EPOCH", "DURABILITY", "TOPOLOGY", "LAST-FAILOVER");
    private static final List<String> SOURCE_HEADER = List.of("SOURCE", "SOURCE-LAG");
    private static final List<String> NODE_HEADER = List.of("NODE", "ROLE", "UPSTREAM", "READY", "LINK", "PORT", "PID");

    private static final long MINUTE = 60;
    private static final long HOUR = 60 * MINUTE;
    private static final long DAY = 24 * HOUR;
    private static final long YEAR = 365 * DAY;

    private SetColumns() {}

    /// Formats the replica set as a header and one row. SOURCE and SOURCE-LAG appear only if it replicates from an
    /// external server, because the other columns already fill a terminal's width.
    static List<String> set(RedisReplicaSet set, Instant now) {
        List<String> header = new ArrayList<>(SET_HEADER);
        List<String> row = new ArrayList<>(row(set, now));
        SourceStatus source = set.getStatus().source();
        if (source != null) {
            SourceState state = source.state();
            header.addAll(SOURCE_HEADER);
            row.addAll(List.of(state == null ? "" : state.word(), Objects.toString(source.lagSeconds(), "")));
        }
        return Table.lines(header, List.of(row));
    }

    private static List<String> row(RedisReplicaSet set, Instant now) {
        RedisReplicaSetStatus status = set.getStatus();
        Phase phase = status.phase();
        LastFailoverStatus last = status.lastFailover();
        Durability durability =
                Objects.requireNonNullElse(status.durability(), set.getSpec().durability());
        return List.of(
                set.getMetadata().getName(),
                String.valueOf(set.getSpec().replicas()),
                String.valueOf(status.readyReplicas()),
                Objects.toString(status.master(), ""),
                phase == null ? "" : phase.word(),
                age(Instant.parse(set.getMetadata().getCreationTimestamp()), now),
                String.valueOf(status.epoch()),
                durability.word(),
                capitalized(set.getSpec().topology().type().name()),
                last == null ? "" : age(last.at(), now));
    }

    /// Formats the table of data nodes, one row per node.
    ///
    /// @param port maps a node name to its port
    /// @param pid maps a node name to its PID
    static List<String> nodes(RedisReplicaSet set, ToIntFunction<String> port, ToIntFunction<String> pid) {
        List<List<String>> rows = set.getStatus().nodes().stream()
                .map(node -> node(node, port.applyAsInt(node.name()), pid.applyAsInt(node.name())))
                .toList();
        return Table.lines(NODE_HEADER, rows);
    }

    private static List<String> node(DataNodeStatus node, int port, int pid) {
        NodeRole role = node.role();
        LinkStatus link = node.linkStatus();
        return List.of(
                node.name(),
                role == null ? "unknown" : role.word(),
                Objects.toString(node.upstream(), ""),
                NodeReadiness.text(node),
                link == null || link == LinkStatus.NONE ? "" : link.word(),
                port == 0 ? "" : String.valueOf(port),
                pid == 0 ? "" : String.valueOf(pid));
    }

    /// Formats an age in its one or two largest units, like `kubectl` (`duration.HumanDuration`).
    static String age(Instant since, Instant now) {
        long seconds = Math.max(0, Duration.between(since, now).toSeconds());
        if (seconds < 2 * MINUTE) {
            return seconds + "s";
        }
        if (seconds < 10 * MINUTE) {
            return two(seconds, MINUTE, "m", 1, "s");
        }
        if (seconds < 3 * HOUR) {
            return seconds / MINUTE + "m";
        }
        if (seconds < 8 * HOUR) {
            return two(seconds, HOUR, "h", MINUTE, "m");
        }
        if (seconds < 2 * DAY) {
            return seconds / HOUR + "h";
        }
        if (seconds < 8 * DAY) {
            return two(seconds, DAY, "d", HOUR, "h");
        }
        if (seconds < 2 * YEAR) {
            return seconds / DAY + "d";
        }
        return seconds < 8 * YEAR ? two(seconds, YEAR, "y", DAY, "d") : seconds / YEAR + "y";
    }

    private static String two(long seconds, long unit, String word, long smaller, String smallerWord) {
        long rest = seconds % unit / smaller;
        return seconds / unit + word + (rest == 0 ? "" : rest + smallerWord);
    }

    private static String capitalized(String word) {
        return word.substring(0, 1).toUpperCase(Locale.ROOT) + word.substring(1).toLowerCase(Locale.ROOT);
    }
}
