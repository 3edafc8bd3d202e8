package io.redisreplicaset.operator.plugin;

import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.DataNodeStatus;
import io.redisreplicaset.operator.api.LastDataLossStatus;
import io.redisreplicaset.operator.api.LastFailoverStatus;
import io.redisreplicaset.operator.api.LinkStatus;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.api.OriginStatus;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.RestoreTestStatus;
import io.redisreplicaset.operator.api.SetCondition;
import io.redisreplicaset.operator.api.SetStatus;
import io.redisreplicaset.operator.api.VerificationStatus;
import io.redisreplicaset.operator.resource.NodeReadiness;
import io.redisreplicaset.operator.text.Table;
import io.redisreplicaset.operator.topology.model.LastFailover;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// Formats a replica set for `kubectl rrs status`: its phase, topology, and the conditions that need attention. Pure.
final class StatusText {
    private static final List<String> HEADER = List.of("NODE", "ROLE", "READY", "LINK", "OFFSET", "LAG");
    private static final String UNKNOWN = "?";

    private final RedisReplicaSetStatus status;
    private final Map<String, Long> offsets;
    private final Map<String, List<String>> rows = new LinkedHashMap<>();

    private StatusText(RedisReplicaSetStatus status, Map<String, Long> offsets) {
        this.status = status;
        this.offsets = offsets;
    }

    /// Returns the lines that `kubectl rrs status` prints.
    ///
    /// @param offsets replication offsets of the data nodes that responded, by name
    static List<String> lines(RedisReplicaSet set, Map<String, Long> offsets) {
        RedisReplicaSetStatus status = set.getStatus();
        String name = set.getMetadata().getNamespace() + "/" + set.getMetadata().getName();
        Phase phase = status.phase();
        if (phase == null) {
            return List.of(name + " has no status: no operator has reconciled it yet");
        }
        List<String> lines = new ArrayList<>();
        lines.add(name + " is " + phase.word() + " in epoch " + status.epoch() + ": " + status.phaseReason());
        lines.add("");
        lines.addAll(new StatusText(status, offsets).tree());
        List<String> notes = new ArrayList<>(conditions(status));
        notes.addAll(origin(status));
        Optional.ofNullable(status.lastFailover()).map(StatusText::lastChange).ifPresent(notes::add);
        Optional.ofNullable(status.lastDataLoss()).map(StatusText::lastLoss).ifPresent(notes::add);
        Optional.ofNullable(status.verification())
                .map(StatusText::lastVerification)
                .ifPresent(notes::add);
        notes.addAll(restoreTests(status));
        notes.addAll(ReplicationText.lines(status));
        if (!notes.isEmpty()) {
            lines.add("");
            lines.addAll(notes);
        }
        return List.copyOf(lines);
    }

    /// Leaves out a download that the set has yet to load.
    static List<String> origin(SetStatus status) {
        OriginStatus origin = status.origin();
        if (origin == null || (origin.isRestore() && !status.holds(ConditionType.RESTORED))) {
            return List.of();
        }
        List<String> lines = new ArrayList<>();
        lines.add(origin.sentence() + (origin.position().isEmpty() ? "" : " (position " + origin.position() + ")"));
        if (!origin.warning().isEmpty()) {
            lines.add("Warning: " + origin.warning());
        }
        origin.leftBehind().forEach(entry -> lines.add("Left behind: " + entry));
        return List.copyOf(lines);
    }

    static List<String> restoreTests(SetStatus status) {
        RestoreTestStatus tests = Objects.requireNonNullElse(status.restoreTest(), RestoreTestStatus.EMPTY);
        return Stream.concat(
                        Stream.ofNullable(tests.last())
                                .map(last -> "Last restore test, at " + last.updatedAt() + ": " + last.message()),
                        Stream.ofNullable(tests.current())
                                .map(run -> "Restore test since " + run.startedAt() + ": " + run.message()))
                .toList();
    }

    static String lastChange(LastFailoverStatus last) {
        Instant at = last.at().truncatedTo(ChronoUnit.SECONDS);
        String total = last.totalMillis() == LastFailover.UNKNOWN ? "an unknown time" : last.totalMillis() + " ms";
        return "Last change of master: at " + at + " to " + last.to() + ", in " + total + " (" + last.reason() + ")";
    }

    static String lastLoss(LastDataLossStatus loss) {
        return "Last data loss, at " + loss.at().truncatedTo(ChronoUnit.SECONDS) + ": " + loss.how();
    }

    private static String lastVerification(VerificationStatus last) {
        return "Last verification, at " + last.finishedAt().truncatedTo(ChronoUnit.SECONDS) + ": " + last.message();
    }

    /// Returns a line for each condition that needs attention.
    static List<String> conditions(SetStatus status) {
        return status.conditions().stream()
                .filter(StatusText::needsAttention)
                .map(each -> (each.holds() ? "" : "Not ") + each.type().word() + ": " + each.message())
                .toList();
    }

    private static boolean needsAttention(SetCondition condition) {
        return switch (condition.type()) {
            case PROGRESSING, PAUSED -> condition.holds();
            // Hide Reconciling and Stalled, which only repeat what other conditions report.
            case RECONCILING, STALLED -> false;
            case SOURCE_LINKED -> true;
            default -> condition.showsProblem() || condition.warns();
        };
    }

    /// Draws the replication tree. The master and its replicas come first, then nodes that replicate from no known
    /// node, then nodes that replicate from each other in a cycle.
    private List<String> tree() {
        status.nodes().stream()
                .sorted(Comparator.comparing(
                                (DataNodeStatus node) -> !node.name().equals(status.master()))
                        .thenComparing(this::followsANode))
                .forEachOrdered(node -> draw(node, "", ""));
        return Table.lines(HEADER, List.copyOf(rows.values()));
    }

    private boolean followsANode(DataNodeStatus node) {
        return status.nodes().stream().anyMatch(other -> other.name().equals(node.upstream()));
    }

    private void draw(DataNodeStatus node, String branch, String stem) {
        if (rows.putIfAbsent(node.name(), row(node, branch)) != null) {
            return;
        }
        List<DataNodeStatus> below = status.nodes().stream()
                .filter(other -> node.name().equals(other.upstream()) && !rows.containsKey(other.name()))
                .toList();
        for (DataNodeStatus child : below) {
            boolean isLast = child.equals(below.getLast());
            draw(child, stem + (isLast ? "└─ " : "├─ "), stem + (isLast ? "   " : "│  "));
        }
    }

    private List<String> row(DataNodeStatus node, String branch) {
        Optional<Long> offset = Optional.ofNullable(offsets.get(node.name()));
        return List.of(
                branch + node.name(),
                Optional.ofNullable(node.role()).map(NodeRole::word).orElse("no answer"),
                NodeReadiness.text(node),
                Optional.ofNullable(node.linkStatus())
                        .filter(link -> link != LinkStatus.NONE)
                        .map(LinkStatus::word)
                        .orElse(""),
                offset.map(String::valueOf).orElse(UNKNOWN),
                node.role() == NodeRole.REPLICA ? offset.flatMap(this::lag).orElse(UNKNOWN) : "");
    }

    private Optional<String> lag(long offset) {
        return Optional.ofNullable(status.master()).map(offsets::get).map(held -> Math.max(0, held - offset) + " B");
    }
}
