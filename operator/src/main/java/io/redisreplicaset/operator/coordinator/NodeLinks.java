package io.redisreplicaset.operator.coordinator;

import io.redisreplicaset.operator.topology.model.Address;
import io.redisreplicaset.operator.topology.model.MasterSign;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.Observation;
import io.redisreplicaset.operator.topology.model.RejectedCommand;
import io.redisreplicaset.operator.topology.model.TrialSave;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/// The connections to all data nodes of one replica set that have an address.
final class NodeLinks implements ViewBuilder.Answers, AutoCloseable {
    private static final Duration SHORTEST_POLL = Duration.ofMillis(50);
    private static final Duration LONGEST_POLL = Duration.ofSeconds(1);

    private final Map<String, NodeLink> links = new ConcurrentHashMap<>();
    private final SetRuntime runtime;
    private final InstantSource clock;
    private final Runnable wakeup;
    private Optional<MasterSign> masterSign = Optional.empty();
    private boolean isClosed;

    NodeLinks(SetRuntime runtime, InstantSource clock, Runnable wakeup) {
        this.runtime = runtime;
        this.clock = clock;
        this.wakeup = wakeup;
    }

    /// Opens links to nodes that are new, or have moved, and closes those of nodes that are gone.
    synchronized void sync(List<RuntimeNode> nodes) {
        if (isClosed) {
            return;
        }
        Set<String> present = nodes.stream()
                .filter(node -> node.address().isPresent())
                .map(RuntimeNode::name)
                .collect(Collectors.toSet());
        for (NodeLink link : List.copyOf(links.values())) {
            if (!present.contains(link.name())) {
                drop(link);
            }
        }
        for (RuntimeNode node : nodes) {
            node.address().ifPresent(address -> sync(node.name(), address));
        }
        // A set that is too slow for its timeout cannot replace its pods, so a new one must apply to the open links.
        Duration timeout = runtime.intent().deadlines().command();
        links.values().forEach(link -> link.setTimeout(timeout));
    }

    private void sync(String name, Address address) {
        NodeLink present = links.get(name);
        if (present != null && present.address().equals(address)) {
            return;
        }
        if (present != null) {
            drop(present);
        }
        NodeLink link = new NodeLink(name, address, runtime, poll(), clock, wakeup);
        links.put(name, link);
        link.start();
    }

    private void drop(NodeLink link) {
        keepMasterSign(link);
        links.remove(link.name());
        link.close();
    }

    /// Returns how often to poll each node: four times per failure detection timeout. The operator ignores a status
    /// that is older than that timeout.
    private Duration poll() {
        long quarter = runtime.intent().detectionTimeout().toNanos() / 4;
        return Duration.ofNanos(Math.clamp(quarter, SHORTEST_POLL.toNanos(), LONGEST_POLL.toNanos()));
    }

    /// Returns when the operator last got a reply from a master, even if that connection has since been closed.
    synchronized Optional<MasterSign> masterSign() {
        links.values().forEach(this::keepMasterSign);
        return masterSign;
    }

    private void keepMasterSign(NodeLink link) {
        link.masterSign()
                .ifPresent(sign ->
                        masterSign = Optional.of(masterSign.map(sign::orLater).orElse(sign)));
    }

    /// Whether the first status request to every node has succeeded or failed.
    boolean wereAllPolled() {
        return links.values().stream().allMatch(NodeLink::wasPolled);
    }

    Map<String, TrialSave> trialSaves() {
        Map<String, TrialSave> trials = new HashMap<>();
        links.forEach((name, link) -> link.trialSaver().last().ifPresent(trial -> trials.put(name, trial)));
        return trials;
    }

    Optional<NodeLink> link(String name) {
        return Optional.ofNullable(links.get(name));
    }

    @Override
    public Observation<NodeStatus> status(String name) {
        NodeLink link = links.get(name);
        return link == null ? new Observation.Unknown<>("it has no address", clock.instant()) : link.status();
    }

    @Override
    public Optional<RejectedCommand> refusal(String name) {
        return link(name).flatMap(NodeLink::refusal);
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        List.copyOf(links.values()).forEach(this::drop);
    }
}
