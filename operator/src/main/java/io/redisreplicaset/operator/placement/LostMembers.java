package io.redisreplicaset.operator.placement;

import io.redisreplicaset.operator.api.NodeFailureSpec;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.ObservedNode;
import io.redisreplicaset.operator.topology.model.Reachability;
import io.redisreplicaset.operator.topology.model.SetRecord;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Decides when to replace a data node whose Kubernetes node has failed. Not thread-safe.
///
/// A replacement discards that data node's copy of the data, so it requires all of these:
///
/// - the Kubernetes node is not ready, and neither the operator nor any peer can reach the data node;
/// - the data node has been unreachable for the time in `spec.nodeFailure`;
/// - another data node is the most recently elected master, and so holds every committed write;
/// - the data is on another disk, if the data node has a volume;
/// - the new pod has not failed its dry run.
///
/// The old process may still be running. That is harmless, because elections identify a voter by its disk, and the new
/// pod gets a new disk. For the same reason a pod is never restarted on its existing volume until Kubernetes has
/// confirmed that the old pod terminated.
public final class LostMembers {
    /// Whether to replace a data node on a lost Kubernetes node now, or to wait. The message goes into the status
    /// and an Event.
    public sealed interface Decision {
        Member member();

        String message();

        /// The decision not to replace a data node yet, with the reason.
        ///
        /// @param until when the wait expires, if it has a deadline
        record Wait(Member member, String message, Optional<Instant> until) implements Decision {}

        record Replace(Member member, String message) implements Decision {}
    }

    /// Records when a pod became unreachable. The UID makes the timeout start again for a new pod with the same name.
    private record Outage(String podUid, Instant since) {}

    private final Map<String, Outage> outages = new HashMap<>();

    /// Decides, for each data node whose pod or volume is on a failed Kubernetes node, whether to replace it now or
    /// wait.
    public List<Decision> decide(ClusterView view, List<Member> members, NodeFailureSpec spec) {
        Reachability reachability = new Reachability(view);
        List<Decision> decisions = new ArrayList<>();
        for (Member member : members) {
            view.observed().node(member.name()).ifPresent(node -> {
                Optional<Instant> silentSince = silentSince(member, node, reachability);
                member.lostKubernetesNode()
                        .ifPresent(kubernetesNode ->
                                decisions.add(decide(view, member, kubernetesNode, silentSince, spec)));
            });
        }
        outages.keySet()
                .removeIf(name ->
                        !view.intent().wants(name) && view.observed().node(name).isEmpty());
        return decisions;
    }

    private Optional<Instant> silentSince(Member member, ObservedNode node, Reachability reachability) {
        Outage before = outages.remove(member.name());
        if (reachability.answers(node)) {
            return Optional.empty();
        }
        Instant since = reachability
                .lastPeerHeartbeat(node)
                .or(() -> Optional.ofNullable(before)
                        .filter(outage -> outage.podUid().equals(member.podUid()))
                        .map(Outage::since))
                .orElse(reachability.view().now());
        outages.put(member.name(), new Outage(member.podUid(), since));
        return Optional.of(since).filter(_ -> reachability.isUnreachable(node));
    }

    private static Decision decide(
            ClusterView view,
            Member member,
            String kubernetesNode,
            Optional<Instant> silentSince,
            NodeFailureSpec spec) {
        boolean hasVolume = member.pvc().isPresent();
        String where = member.kubernetesNode().isPresent()
                ? member.name() + " is on Kubernetes node " + kubernetesNode + ", which is not ready"
                : member.name() + " cannot be scheduled: its volume is tied to " + kubernetesNode
                        + ", which is not available";
        if (silentSince.isEmpty()) {
            return new Decision.Wait(member, where, Optional.empty());
        }
        int seconds = hasVolume ? spec.replaceVolumeAfterSeconds() : spec.replacePodAfterSeconds();
        String field = "spec.nodeFailure." + (hasVolume ? "replaceVolumeAfterSeconds" : "replacePodAfterSeconds");
        if (seconds == 0) {
            return new Decision.Wait(member, where + ", and is not replaced: " + field + " is 0", Optional.empty());
        }
        if (!isDispensable(view, member)) {
            String why = ", and is not replaced while no master holds all committed writes. Bring that node back";
            return new Decision.Wait(member, where + why, Optional.empty());
        }
        if (hasVolume && view.awaitsSavedCopy()) {
            return new Decision.Wait(
                    member,
                    where + ", and is not replaced until another data node has saved the data",
                    Optional.empty());
        }
        Optional<String> refusal = view.intent().maintenance().rolloutGates().refusal();
        if (refusal.isPresent()) {
            return new Decision.Wait(
                    member,
                    where + ", and is not replaced while its new pod would be refused: " + refusal.get(),
                    Optional.empty());
        }
        Instant due = silentSince.get().plusSeconds(seconds);
        if (due.isAfter(view.now())) {
            String plan = hasVolume ? ", and is re-created on a new volume" : ", and is replaced";
            return new Decision.Wait(
                    member, where + plan + " after " + seconds + " s of silence (" + field + ")", Optional.of(due));
        }
        return new Decision.Replace(member, where + ", and has been silent for " + seconds + " s");
    }

    /// Whether this data node's data may be discarded. That is safe if another node is a working master with all
    /// committed writes. It is also allowed for a single pod without a volume, which restarts empty in any case.
    private static boolean isDispensable(ClusterView view, Member member) {
        SetRecord record = view.record();
        if (view.intent().replicas() == 1 && view.observed().nodes().size() == 1) {
            return member.pvc().isEmpty();
        }
        return record.attempt().isEmpty()
                && !record.isMaster(member.name())
                && view.latestMaster().isPresent();
    }
}
