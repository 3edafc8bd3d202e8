package io.redisreplicaset.operator.local;

import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.DataNodeStatus;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.RedisShardedSet;
import io.redisreplicaset.operator.api.SourceStatus;
import io.redisreplicaset.operator.desired.SteadyState;
import io.redisreplicaset.operator.topology.model.Action;
import java.io.PrintStream;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Line-based output for pipes, files and tests, like `kubectl get -w`. Prints each event, the replica set's row when
/// it changes, and the node table once the replica set is stable.
final class PlainDisplay implements Display {
    private final PrintStream out;
    private final InstantSource clock;
    private final ZoneId zone;
    private List<Object> lastRow = List.of();
    private List<List<Object>> lastNodes = List.of();
    private List<String> lastDetails = List.of();
    private boolean hasHeader;
    private boolean headerHasSource;

    PlainDisplay(PrintStream out, InstantSource clock, ZoneId zone) {
        this.out = out;
        this.clock = clock;
        this.zone = zone;
    }

    @Override
    public synchronized void printBanner(List<String> lines) {
        print(lines);
    }

    @Override
    public synchronized void event(Action.Emit event) {
        print(List.of(EventLine.of(event, clock.instant(), zone)));
    }

    @Override
    public synchronized void show(RedisReplicaSet set, List<String> nodeLines) {
        if (set.getStatus().phase() == null) {
            return;
        }
        List<Object> row = withoutAges(set);
        if (!row.equals(lastRow)) {
            lastRow = row;
            List<String> lines = SetColumns.set(set, clock.instant());
            boolean hasSource = set.getStatus().source() != null;
            print(hasHeader && headerHasSource == hasSource ? lines.subList(1, lines.size()) : lines);
            headerHasSource = hasSource;
            hasHeader = true;
        }
        if (isStable(set)) {
            showNodes(set.getStatus(), nodeLines);
        }
    }

    @Override
    public synchronized void show(RedisShardedSet set, List<String> shardLines) {
        List<String> lines = ShardColumns.set(set);
        List<Object> row = List.of(lines.getLast());
        if (!row.equals(lastRow)) {
            lastRow = row;
            print(hasHeader ? List.of(lines.getLast()) : lines);
            hasHeader = true;
        }
        boolean isReady = set.getStatus().holds(ConditionType.READY);
        List<String> details = isReady ? shardLines : ShardColumns.migrations(set);
        if (details.size() > 1 && !details.equals(lastDetails)) {
            lastDetails = details;
            print(details.stream().map(line -> "  " + line).toList());
        }
    }

    /// Whether the replica set is steady, all nodes are ready, and `status.nodes`, which can lag briefly, names
    /// the same master as `status.master`.
    private static boolean isStable(RedisReplicaSet set) {
        RedisReplicaSetStatus status = set.getStatus();
        List<String> masters = status.nodes().stream()
                .filter(node -> node.role() == NodeRole.MASTER)
                .map(DataNodeStatus::name)
                .toList();
        return SteadyState.holds(status)
                && status.readyReplicas() == set.getSpec().replicas()
                && masters.equals(List.of(orEmpty(status.master())));
    }

    /// Returns the row's values for change detection, without the ages, which change at every refresh.
    private static List<Object> withoutAges(RedisReplicaSet set) {
        RedisReplicaSetStatus status = set.getStatus();
        SourceStatus source = status.source();
        return List.of(
                set.getSpec().replicas(),
                status.readyReplicas(),
                orEmpty(status.master()),
                orEmpty(status.phase()),
                status.epoch(),
                set.getSpec().durability(),
                set.getSpec().topology(),
                source == null ? "" : List.of(orEmpty(source.state()), orEmpty(source.lagSeconds())));
    }

    private void showNodes(RedisReplicaSetStatus status, List<String> nodeLines) {
        List<List<Object>> nodes =
                status.nodes().stream().map(PlainDisplay::place).toList();
        if (nodes.equals(lastNodes)) {
            return;
        }
        lastNodes = nodes;
        List<String> lines = new ArrayList<>();
        nodeLines.forEach(line -> lines.add("  " + line));
        print(lines);
    }

    /// Returns the node's position in the topology. A process restart alone does not change it.
    private static List<Object> place(DataNodeStatus node) {
        return List.of(node.name(), orEmpty(node.role()), orEmpty(node.upstream()));
    }

    private static Object orEmpty(@Nullable Object value) {
        return Objects.requireNonNullElse(value, "");
    }

    @Override
    public synchronized void printLine(String line) {
        print(List.of(line));
    }

    @Override
    public void end() {
        // Nothing to do: there is no live table to remove.
    }

    private void print(List<String> lines) {
        lines.forEach(out::println);
        out.flush();
    }

    @Override
    public boolean isBroken() {
        return out.checkError();
    }
}
