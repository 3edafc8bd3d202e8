package io.redisreplicaset.operator.page;

import io.redisreplicaset.operator.api.Durability;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.TopologyType;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.FailoverTimeline;
import io.redisreplicaset.operator.topology.model.MasterEndpoint;
import io.redisreplicaset.operator.topology.model.ObservedNode;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/// The JSON form of a replica set for the dashboard. Fields are copied explicitly, so that adding a field elsewhere
/// cannot leak the spec's settings or Secret data to the browser.
///
/// @param clientsReach the data node to which master traffic is routed, or empty
record SetDto(
        String id,
        String phase,
        String phaseReason,
        long epoch,
        Durability durability,
        TopologyType topology,
        String entrance,
        String clientsReach,
        List<NodeDto> nodes,
        List<Failover> failovers,
        List<Event> events) {
    /// One event shown on the dashboard.
    ///
    /// @param at Unix time in milliseconds, like all timestamps in this file
    record Event(long at, String reason, boolean warning, String message) {}

    /// One failover and its timings, for the dashboard.
    ///
    /// @param to the new master; empty if the failover was aborted
    /// @param totalMillis -1 if unknown
    record Failover(
            long epoch,
            String kind,
            String from,
            String to,
            String reason,
            String outcome,
            long at,
            List<Span> spans,
            long totalMillis) {}

    record Span(String stage, long millis) {}

    static SetDto of(DashboardSet set, Optional<Controls> controls) {
        RedisReplicaSetStatus status = set.resource().getStatus();
        Optional<ClusterView> view = set.view().get();
        return new SetDto(
                set.id(),
                phaseOf(set),
                Objects.requireNonNullElse(status.phaseReason(), ""),
                status.epoch(),
                set.resource().getSpec().durability(),
                set.resource().getSpec().topology().type(),
                set.entrance(),
                view.flatMap(SetDto::clientsReach).orElse(""),
                view.map(known -> nodes(known, set.journal().lag(), controls)).orElse(List.of()),
                set.journal().failovers().stream().map(SetDto::failover).toList(),
                set.journal().events().stream().map(SetDto::event).toList());
    }

    static String phaseOf(DashboardSet set) {
        return Objects.requireNonNullElse(set.resource().getStatus().phase(), Phase.CREATING)
                .word();
    }

    private static Optional<String> clientsReach(ClusterView view) {
        return view.observed()
                .endpoint()
                .map(MasterEndpoint::node)
                .or(() -> view.observed().nodes().stream()
                        .filter(node -> node.label().equals(Optional.of(NodeRole.MASTER)))
                        .map(ObservedNode::name)
                        .findFirst());
    }

    private static List<NodeDto> nodes(ClusterView view, LagGauge lag, Optional<Controls> controls) {
        for (ObservedNode node : view.observed().nodes()) {
            node.status()
                    .known()
                    .filter(_ -> view.record().isMaster(node.name()))
                    .ifPresent(status -> lag.recordMasterPosition(
                            status.position(), node.status().at()));
        }
        return view.observed().nodes().stream()
                .map(node -> NodeDto.of(
                        view,
                        node,
                        lag,
                        controls.map(present -> present.panel(node.name())).orElse(Controls.Panel.NONE)))
                .toList();
    }

    private static Failover failover(FailoverTimeline line) {
        return new Failover(
                line.epoch(),
                line.kind().words(),
                line.from().orElse(""),
                line.to().orElse(""),
                line.reason(),
                line.outcome(),
                line.startedAt().toEpochMilli(),
                line.spans().stream()
                        .map(span -> new Span(span.stage().word(), span.millis()))
                        .toList(),
                line.totalMillis());
    }

    static Event event(SetJournal.Entry entry) {
        boolean isWarning = entry.reason().severity() == Reason.Severity.WARNING;
        return new Event(entry.at().toEpochMilli(), entry.reason().word(), isWarning, entry.message());
    }
}
