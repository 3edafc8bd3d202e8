package io.redisreplicaset.operator.plugin;

import io.redisreplicaset.operator.api.DataNodeStatus;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.resource.IntentReader;
import io.redisreplicaset.operator.verify.MismatchReport;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `kubectl rrs promote SET NODE`: requests a switchover to that replica and waits for it.
@Command(name = "promote", description = "Makes a replica the master by a switchover, which loses no write.")
final class PromoteCommand extends PluginCommand {
    /// How long to wait for the switchover. Longer than the operator itself waits for the replica to become eligible.
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    /// How long to wait for the Event that explains a failed switchover. The operator writes Events asynchronously,
    /// so it may appear after the request annotation is removed.
    private static final Duration EVENT_DELAY = Duration.ofSeconds(1);

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "NODE",
            description = "The pod name of the replica to promote, in any shard. Required.")
    private String node = "";

    @Override
    int run(TargetSet target) throws PluginException, InterruptedException {
        if (node.isEmpty()) {
            throw usageError("name the replica to promote: kubectl rrs promote -n "
                    + target.named().namespace() + " " + target.kind() + "/" + target.name()
                    + " NODE, where NODE is one of " + replicas(target));
        }
        TargetSet.Single owner = target.ownerOf("NODE", node);
        RedisReplicaSet set = owner.resource();
        Phase phase = set.getStatus().phase();
        if (phase == Phase.PAUSED || (phase == Phase.INVALID && set.getSpec().paused())) {
            // Refuse to request a switchover of a paused set: it would stay pending and run unexpectedly on resume.
            throw new PluginException(
                    owner.name() + " cannot switch over now: " + set.getStatus().phaseReason());
        }
        if (!isMaster(set)) {
            if (MismatchReport.mismatchedNodes(set.getStatus()).contains(node)) {
                throw new PluginException(node + " cannot be promoted, because its data differs from that of the"
                        + " others. See the condition DataMismatch");
            }
            owner.annotate(Map.of(IntentReader.SWITCHOVER_TO, node));
            set = await(owner);
        }
        print(node + " is master of epoch " + set.getStatus().masterEpoch());
        return 0;
    }

    private static List<String> replicas(TargetSet target) {
        return target.replicaSets().stream()
                .map(RedisReplicaSet::getStatus)
                .flatMap(status ->
                        status.nodes().stream().map(DataNodeStatus::name).filter(name -> !name.equals(status.master())))
                .toList();
    }

    /// Waits for the switchover. The operator removes the annotation on success or failure.
    private RedisReplicaSet await(TargetSet.Single owner) throws PluginException, InterruptedException {
        long began = System.nanoTime();
        while (System.nanoTime() - began < TIMEOUT.toNanos()) {
            RedisReplicaSet set = owner.reread().resource();
            if (isMaster(set)) {
                return set;
            }
            if (!node.equals(set.getMetadata().getAnnotations().get(IntentReader.SWITCHOVER_TO))) {
                Thread.sleep(EVENT_DELAY);
                throw new PluginException(
                        node + " was not promoted: " + owner.named().lastFailure(set, Reason.SWITCHOVER_FAILED));
            }
            Thread.sleep(POLL_INTERVAL);
        }
        throw new PluginException("the switchover did not finish within " + TIMEOUT.toSeconds()
                + " s. The request is still pending; to cancel it: " + owner.kubectl("annotate") + " "
                + IntentReader.SWITCHOVER_TO + "-");
    }

    private boolean isMaster(RedisReplicaSet set) {
        return node.equals(set.getStatus().master());
    }
}
