package io.redisreplicaset.operator.reconcile.pod;

import io.fabric8.kubernetes.api.model.Pod;
import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.SetCondition;
import io.redisreplicaset.operator.desired.Labels;
import io.redisreplicaset.operator.desired.NodeVolumes;
import io.redisreplicaset.operator.desired.PodFields;
import io.redisreplicaset.operator.resource.StatusReport;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds pods that are too old for a rolling update (created by release 0.1.0), and builds the manual upgrade
/// instructions. Pure.
///
/// These pods lack the challenge-response login, so neither this operator nor a current data node can connect to them.
/// While any exists, the operator updates only the status. The Service thus keeps routing to the old master, and no new
/// pod is started that could not replicate from it.
public record LegacyPods(RedisReplicaSet set, List<Pod> pods) {
    public LegacyPods {
        pods = List.copyOf(pods);
    }

    /// Returns the pods that are too old for a rolling update, or empty if there are none. Terminated pods are ignored.
    public static Optional<LegacyPods> among(RedisReplicaSet set, List<Pod> pods) {
        List<Pod> legacy = pods.stream()
                .filter(pod -> isLegacy(pod) && !PodNodes.hasEnded(pod))
                .toList();
        return legacy.isEmpty() ? Optional.empty() : Optional.of(new LegacyPods(set, legacy));
    }

    private static boolean isLegacy(Pod pod) {
        List<String> arguments = PodFields.nodeArguments(pod);
        return arguments.contains("--replicaset-id") && !arguments.contains("--replicaset-password-file");
    }

    /// Returns the upgrade instructions for the user.
    ///
    /// @param image the image of the replacement pods
    public String instructions(String image) {
        String problem = "The pods of this set are too old for a rolling update. They keep running, without failover. ";
        if (!set.getSpec().persistence().enabled()
                || pods.stream().allMatch(pod -> NodeVolumes.mountedBy(pod).isEmpty())) {
            return problem + "The set has no volumes, so deleting its pods deletes its data. To keep the data, import"
                    + " it into a new set with spec.source. To discard it, delete the set and create it again.";
        }
        // The master stops first, while its replicas can still receive its last writes.
        String commands = Stream.of(names(LegacyPods::isMaster), names(pod -> !isMaster(pod)))
                .filter(names -> !names.isEmpty())
                .map(names -> "kubectl -n " + set.getMetadata().getNamespace() + " delete pod " + names)
                .collect(Collectors.joining(" && "));
        return problem + "Check that " + image + " is a current data node image (spec.image overrides it). Then restart"
                + " the set, which keeps the data on its volumes: " + commands;
    }

    private static boolean isMaster(Pod pod) {
        return NodeRole.MASTER.word().equals(pod.getMetadata().getLabels().get(Labels.ROLE));
    }

    private String names(Predicate<Pod> filter) {
        return pods.stream()
                .filter(filter)
                .map(pod -> pod.getMetadata().getName())
                .sorted()
                .collect(Collectors.joining(" "));
    }

    /// Returns the status with the phase `Blocked` and the manual upgrade instructions. Its failover fields are
    /// unchanged.
    public RedisReplicaSetStatus describe(RedisReplicaSetStatus status, String instructions, Instant now) {
        long generation = set.getMetadata().getGeneration();
        return StatusReport.unmonitored(status, Phase.BLOCKED, instructions, now, generation)
                .condition(SetCondition.of(
                        ConditionType.READY, false, Reason.UPGRADE_REQUIRED.word(), instructions, now, generation))
                .build();
    }
}
