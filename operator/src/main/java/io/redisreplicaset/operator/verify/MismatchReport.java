package io.redisreplicaset.operator.verify;

import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.SetCondition;
import io.redisreplicaset.operator.api.VerificationResult;
import io.redisreplicaset.operator.api.VerificationStatus;
import io.redisreplicaset.operator.api.VoterStatus;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.ReplicationReport.FullSync;
import io.redisreplicaset.operator.topology.model.Voter;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Derives the condition `DataMismatch`, and its advice, from `status.verification`.
public final class MismatchReport {
    private static final String REPLACED = "MismatchedNodesReplaced";

    private MismatchReport() {}

    /// Returns the status with this record and its condition. A member that has another disk is no longer
    /// mismatched, nor is the only member that remains. One that was scaled away stays in the record, because its
    /// PVC may return. One that has since copied a mismatched member joins the record.
    public static RedisReplicaSetStatus describe(
            RedisReplicaSetStatus status, VerificationStatus record, ClusterView view) {
        List<VoterStatus> disks = withCopies(record, record.finishedAt(), view).mismatched().stream()
                .sorted(Comparator.comparing(VoterStatus::name))
                .filter(node -> !view.isGone(new Voter(node.nodeId(), node.name())))
                .filter(node -> isMember(node, view)
                        ? !hasOneMember(view)
                        : view.intent().persistent())
                .toList();
        List<String> members = disks.stream()
                .filter(node -> isMember(node, view))
                .map(VoterStatus::name)
                .toList();
        Optional<String> advice = advice(members, status.master());
        String reason = reason(record.result()).word();
        String message = record.message();
        if (advice.isPresent()) {
            reason = Reason.DATA_MISMATCH.word();
            message = advice.get();
        } else if (record.result() == VerificationResult.MISMATCH) {
            reason = REPLACED;
            message = "The data nodes that differed have been replaced or removed. Verify the set again";
        }
        return status.toBuilder()
                .verification(record.withMismatched(disks))
                .condition(SetCondition.of(
                        ConditionType.DATA_MISMATCH,
                        advice.isPresent(),
                        reason,
                        message,
                        view.now(),
                        status.observedGeneration()))
                .build();
    }

    /// Adds the members to which a mismatched one has served a full sync since that time. The two times are from
    /// different clocks, which matters only for a sync that close to it.
    public static VerificationStatus withCopies(VerificationStatus record, Instant since, ClusterView view) {
        Set<String> nodeIds = record.mismatched().stream()
                .flatMap(node -> view.fresh(new Voter(node.nodeId(), node.name())).stream())
                .flatMap(source -> source.replication().fullSyncs().stream())
                .filter(sync -> sync.at().isAfter(since))
                .map(FullSync::replica)
                .collect(Collectors.toSet());
        Stream<VoterStatus> copies = view.observed().nodes().stream()
                .flatMap(node -> view.fresh(node).map(status -> new VoterStatus(status.nodeId(), node.name())).stream())
                .filter(node -> nodeIds.contains(node.nodeId()));
        return record.withMismatched(
                Stream.concat(record.mismatched().stream(), copies).distinct().toList());
    }

    private static boolean isMember(VoterStatus node, ClusterView view) {
        return view.intent().wants(node.name())
                || view.observed().node(node.name()).isPresent();
    }

    private static boolean hasOneMember(ClusterView view) {
        return view.intent().replicas() == 1
                && view.observed().nodes().stream()
                        .allMatch(node -> view.intent().wants(node.name()));
    }

    /// The reason of the Event for a result; null stands for one of a later release.
    public static Reason reason(@Nullable VerificationResult result) {
        return switch (result) {
            case EQUAL -> Reason.DATA_VERIFIED;
            case MISMATCH -> Reason.DATA_MISMATCH;
            case INCONCLUSIVE -> Reason.VERIFY_INCONCLUSIVE;
            case null -> Reason.VERIFY_INCONCLUSIVE;
        };
    }

    /// The names of the members that are kept from planned promotion.
    public static List<String> mismatchedNodes(RedisReplicaSetStatus status) {
        VerificationStatus record = status.verification();
        return record == null
                ? List.of()
                : record.mismatched().stream().map(VoterStatus::name).toList();
    }

    /// What to do about the mismatched members; empty if there are none.
    private static Optional<String> advice(List<String> nodes, @Nullable String master) {
        if (nodes.isEmpty()) {
            return Optional.empty();
        }
        String names = String.join(", ", nodes);
        return Optional.of(
                master != null && nodes.contains(master)
                        ? "Mismatched: " + names + ". That includes the master, so replace no replica yet: its full"
                                + " sync would copy the master's data. Inspect both sides and choose one. To keep the"
                                + " replicas' data, verify again, promote one that is then not listed, and delete the"
                                + " PVC and the pod of each listed one, one at a time. To keep the master's, do that"
                                + " with each replica that differs from it, and verify again"
                        : "Mismatched, and kept from planned promotion: " + names + ". Inspect the data first, because"
                                + " replacing a member discards its copy. Then delete the PVC and the pod of one at a"
                                + " time, and verify again");
    }
}
