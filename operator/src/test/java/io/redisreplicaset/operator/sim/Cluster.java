package io.redisreplicaset.operator.sim;

import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.topology.model.Address;
import io.redisreplicaset.operator.topology.model.MemberChanges;
import io.redisreplicaset.operator.topology.model.SetIntent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// A simulated Kubernetes cluster. It creates and deletes pods by name, restarts their processes, and notifies the
/// coordinators after a delay.
final class Cluster {
    /// A pod as the API server reports it.
    record PodView(
            String name,
            String host,
            Address address,
            boolean isDeleting,
            boolean isReady,
            String revision,
            Optional<NodeRole> label) {}

    /// All pods and the desired state at one point in time.
    ///
    /// @param masterEndpoint the node that new connections are routed to; empty if routing uses pod labels
    record View(
            long version,
            List<PodView> pods,
            SetIntent intent,
            Optional<String> masterEndpoint,
            MemberChanges changes) {
        View {
            pods = List.copyOf(pods);
        }
    }

    private static final long PROBE_PERIOD = VirtualTime.SECOND;

    private final Sim sim;
    private final Map<String, Pod> pods = new LinkedHashMap<>();
    private final Map<String, Pod> byHost = new LinkedHashMap<>();
    private final Map<String, Disk> keptDisks = new HashMap<>();
    private final Map<String, String> lastNodeIds = new HashMap<>();
    private final Set<Disk> outdatedDisks = new HashSet<>();
    private final Set<Disk> retiredDisks = new HashSet<>();
    private String masterEndpoint = "";
    private int hosts;
    private long version;
    private Optional<View> stale = Optional.empty();

    Cluster(Sim sim) {
        this.sim = sim;
    }

    void begin() {
        sim.time().after(PROBE_PERIOD, this::probe);
    }

    Collection<Pod> pods() {
        return pods.values();
    }

    Optional<Pod> pod(String name) {
        return Optional.ofNullable(pods.get(name));
    }

    /// All live processes, including those whose pod object is gone.
    List<NodeProcess> processes() {
        List<NodeProcess> alive = new ArrayList<>();
        for (Pod pod : byHost.values()) {
            pod.process().ifPresent(alive::add);
        }
        return alive;
    }

    Optional<NodeProcess> processAt(String host) {
        return Optional.ofNullable(byHost.get(host)).flatMap(Pod::process);
    }

    Optional<NodeProcess> process(String name) {
        return pod(name).flatMap(Pod::process);
    }

    View view() {
        List<PodView> views = pods.values().stream()
                .map(pod -> new PodView(
                        pod.name(),
                        pod.host(),
                        pod.address(),
                        pod.isDeleting(),
                        pod.isReady(),
                        pod.revision(),
                        pod.label()))
                .toList();
        return new View(
                version,
                views,
                sim.intent(),
                sim.settings().routesClients() ? Optional.of(masterEndpoint) : Optional.empty(),
                new MemberChanges(Set.of(), onOutdatedVolumes(), Set.of(), Optional.empty()));
    }

    /// An edit of the volumes' size or class, which all present volumes fail to meet.
    void outdateVolumes() {
        pods.values().forEach(pod -> outdatedDisks.add(pod.disk()));
        outdatedDisks.addAll(keptDisks.values());
        sim.trace().add("user", "changes the volumes");
        changed();
    }

    Set<String> onOutdatedVolumes() {
        return pods.values().stream()
                .filter(pod -> outdatedDisks.contains(pod.disk()))
                .map(Pod::name)
                .collect(Collectors.toSet());
    }

    /// Publishes the current view to all coordinators.
    void changed() {
        version++;
        if (stale.isEmpty()) {
            sim.show(view());
        }
    }

    /// The view that a starting coordinator receives, which may be stale.
    View cachedView() {
        return stale.orElseGet(this::view);
    }

    /// Stalls all watches for `nanos`. They then expire, and a relist returns the current state without the
    /// intermediate changes. Writes still succeed, and the record is read uncached.
    void stallWatches(long nanos) {
        stale = Optional.of(view());
        sim.time().after(nanos, () -> {
            stale = Optional.empty();
            changed();
        });
    }

    // ------------------------------------------------------------------ coordinator requests

    void create(String name, String revision) {
        if (pods.containsKey(name)) {
            return;
        }
        Optional<Disk> kept = Optional.ofNullable(keptDisks.remove(name));
        Disk disk = kept.orElseGet(Disk::new);
        Optional<String> before = kept.isPresent() ? Optional.empty() : Optional.ofNullable(lastNodeIds.get(name));
        Pod pod = new Pod(name, "h" + ++hosts, revision, disk, before);
        pods.put(name, pod);
        byHost.put(pod.host(), pod);
        sim.trace().add(name, "created", pod.host(), kept.isPresent() ? "on its old disk" : "on a new disk");
        changed();
        start(pod, sim.startNanos());
    }

    /// Deletes the pod gracefully, and gives the next one a new disk if its present one is outdated.
    void deleteWithVolume(String name) {
        pod(name).map(Pod::disk).filter(outdatedDisks::contains).ifPresent(retiredDisks::add);
        delete(name);
    }

    /// Deletes the pod gracefully.
    void delete(String name) {
        pod(name).filter(pod -> !pod.isDeleting()).ifPresent(pod -> {
            pod.markDeleting();
            sim.trace().add(name, "deleted");
            changed();
            pod.process()
                    .ifPresentOrElse(
                            NodeProcess::terminate,
                            () -> remove(pod, sim.settings().persistent()));
            long grace = (sim.settings().shutdownMillis() + 5_000) * VirtualTime.MS;
            sim.time().after(grace, () -> {
                if (!pod.isGone()) {
                    pod.process().ifPresent(process -> process.die(true));
                    remove(pod, sim.settings().persistent());
                }
            });
        });
    }

    void label(String name, NodeRole role) {
        pod(name).ifPresent(pod -> {
            if (!pod.label().equals(Optional.of(role))) {
                pod.label(role);
                sim.trace().add(name, "label", role.word());
                changed();
            }
        });
    }

    void routeClients(String name) {
        if (!masterEndpoint.equals(name)) {
            masterEndpoint = name;
            sim.trace().add(name, "endpoint");
            changed();
        }
    }

    // ------------------------------------------------------------------ pod lifecycle

    private void start(Pod pod, long delay) {
        sim.time().after(delay, () -> {
            boolean hasItsDisk = pod.disk().attachedAt() <= sim.time().now();
            if (hasItsDisk
                    && !pod.isGone()
                    && !pod.isDeleting()
                    && pod.process().isEmpty()) {
                sim.network().comesUp(pod.host());
                NodeProcess process = NodeProcess.start(sim, pod);
                sim.trace()
                        .add(
                                pod.name(),
                                "started",
                                process.data().end(),
                                "promised",
                                pod.disk().promisedEpoch());
            }
        });
    }

    /// Removes the pod object, which frees its name.
    ///
    /// @param keepsDisk whether the next pod of that name gets the same disk
    private void remove(Pod pod, boolean keepsDisk) {
        if (pod.isGone()) {
            return;
        }
        pod.markRemoved();
        pods.remove(pod.name());
        if (keepsDisk && !retiredDisks.contains(pod.disk())) {
            keptDisks.put(pod.name(), pod.disk());
        } else {
            lastNodeIds.put(pod.name(), pod.disk().nodeId());
        }
        changed();
    }

    /// The production readiness rule, with the worst case for a busy master: its probe fails.
    private boolean passesProbe(NodeProcess process) {
        return process.isReady()
                && process.mainThread().activity().busyMillis() < sim.settings().detectionMillis();
    }

    private void probe() {
        boolean hasChanged = false;
        for (Pod pod : List.copyOf(pods.values())) {
            hasChanged |= pod.ready(pod.process().filter(this::passesProbe).isPresent() && !pod.isFrozen());
            if (pod.process().isEmpty()) {
                if (pod.isDeleting()) {
                    remove(pod, sim.settings().persistent());
                } else {
                    start(pod, sim.startNanos());
                }
            }
        }
        if (hasChanged) {
            changed();
        }
        sim.time().after(PROBE_PERIOD, this::probe);
    }

    // ------------------------------------------------------------------ faults

    /// Kills the pod's process and restarts it on the same disk.
    void kill(Pod pod, boolean closesConnections) {
        end(pod, closesConnections);
        start(pod, sim.startNanos());
    }

    /// Removes the pod and its disk.
    void destroy(Pod pod, boolean closesConnections) {
        end(pod, closesConnections);
        remove(pod, false);
    }

    private void end(Pod pod, boolean closesConnections) {
        pod.process().ifPresent(process -> process.die(closesConnections));
        if (!closesConnections) {
            pod.savePermit(Optional.empty());
            sim.network().goesDown(pod.host());
        }
    }

    /// Removes the pod and keeps its disk for the next pod of that name.
    void evict(Pod pod) {
        end(pod, true);
        remove(pod, true);
    }

    /// The next pod of that name waits that long for its disk.
    void attachesLate(String name, long nanos) {
        Optional.ofNullable(keptDisks.get(name))
                .ifPresent(disk -> disk.attachesAt(sim.time().now() + nanos));
    }

    /// Removes the pod object while its process keeps running. Its disk is never reused.
    void orphan(Pod pod) {
        remove(pod, false);
    }
}
