package io.redisreplicaset.operator.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redisreplicaset.operator.api.DataNodeStatus;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.cluster.RecoveryOutcome.Loss;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.Jedis;

/// Applies one cell's fault to a healthy set under a writer, and observes how the set comes back.
///
/// Three groups of keys measure the loss: saved on every volume, replicated to every member, and merely acknowledged.
final class RecoveryTrial {
    private static final int KEYS_PER_GROUP = 256;
    private static final int REPLICATION_MILLIS = 15_000;
    private static final Duration WRITER_PACE = Duration.ofMillis(25);

    /// A set is also Blocked for a moment while its members start, so the phase must last this long.
    private static final Duration STAYS_BLOCKED = Duration.ofSeconds(5);

    private static final Pattern APPROVAL =
            Pattern.compile("kubectl ((?:\\S+ )+?redisreplicaset\\.io/allow-data-loss=\\d+(?: --overwrite)?)");

    private final KubernetesCluster cluster;
    private final UserSet set;
    private final RecoveryCell cell;
    private final List<String> members;

    RecoveryTrial(KubernetesCluster cluster, UserSet set, RecoveryCell cell) {
        this.cluster = cluster;
        this.set = set;
        this.cell = cell;
        this.members = IntStream.range(0, RecoveryCell.REPLICAS)
                .mapToObj(i -> set.name() + "-" + i)
                .toList();
    }

    RecoveryOutcome run() throws IOException, InterruptedException {
        awaitHealthy();
        List<String> saved = replicateKeys("saved");
        if (cell.setup().hasVolumes()) {
            set.saveOnEveryMember();
        }
        List<String> replicated = replicateKeys("replicated");

        try (PacedWriter writer = set.writer().pacedAt(WRITER_PACE).warmedUp()) {
            RedisReplicaSetStatus before = await("the run id of every member")
                    .atMost(UserSet.TIMEOUT)
                    .until(set::status, status -> runIds(members, status).size() == members.size());
            int eventsBefore = dataLostEvents();
            List<String> victims = cell.victims().among(members, set.master());
            inject(victims);
            awaitNewProcesses(victims, before);

            boolean isBlocked = cell.mayBlock() && awaitSteadyPhase() == Phase.BLOCKED;
            if (isBlocked) {
                runTheCommandInTheStatus();
            }
            awaitHealthy();
            writer.awaitWrite();

            Loss loss = loss(saved, replicated, writer);
            boolean isReported = !Objects.equals(set.status().lastDataLoss(), before.lastDataLoss());
            await("the Event DataLost agrees with status.lastDataLoss")
                    .atMost(UserSet.TIMEOUT)
                    .until(() -> (dataLostEvents() > eventsBefore) == isReported);
            return new RecoveryOutcome(isBlocked, loss, isReported);
        }
    }

    /// Writes keys whose values are their names, and waits until every replica has them.
    private List<String> replicateKeys(String group) {
        List<String> keys = IntStream.range(0, KEYS_PER_GROUP)
                .mapToObj(i -> cell.name() + ":" + group + ":" + i)
                .toList();
        int replicas = RecoveryCell.REPLICAS - 1;
        try (Jedis master = set.connect()) {
            master.mset(keys.stream().flatMap(key -> Stream.of(key, key)).toArray(String[]::new));
            assertThat(master.waitReplicas(replicas, REPLICATION_MILLIS))
                    .as("replicas with the %s keys", group)
                    .isEqualTo(replicas);
        }
        return keys;
    }

    private void inject(List<String> pods) throws IOException, InterruptedException {
        switch (cell.fault()) {
            case KILL -> kill(pods);
            case DELETE_POD -> delete("pod/", pods);
            case DELETE_POD_AND_PVC -> {
                delete("pvc/data-", pods);
                delete("pod/", pods);
            }
        }
    }

    /// Signals go out one by one, so the other victims are frozen first: none may vote or sync after the first kill.
    private void kill(List<String> pods) throws IOException, InterruptedException {
        for (String pod : pods.subList(0, pods.size() - 1)) {
            cluster.signal(cluster.namespace(), pod, "STOP");
        }
        for (String pod : pods.reversed()) {
            cluster.signal(cluster.namespace(), pod, "KILL");
        }
    }

    private void delete(String prefix, List<String> pods) throws IOException, InterruptedException {
        cluster.kubectl(Stream.concat(
                        Stream.of("delete", "--wait=false"),
                        pods.stream().sorted().map(prefix::concat))
                .toArray(String[]::new));
    }

    private void awaitNewProcesses(List<String> victims, RedisReplicaSetStatus before) {
        List<String> ended = runIds(victims, before);
        await("new processes of " + victims)
                .pollInterval(UserSet.SLOW_POLL)
                .atMost(UserSet.TIMEOUT)
                .untilAsserted(() -> assertThat(runIds(victims, set.status()))
                        .hasSameSizeAs(victims)
                        .doesNotContainAnyElementsOf(ended));
    }

    private static List<String> runIds(List<String> pods, RedisReplicaSetStatus status) {
        return status.nodes().stream()
                .filter(node -> pods.contains(node.name()))
                .map(DataNodeStatus::runId)
                .filter(Objects::nonNull)
                .toList();
    }

    private @Nullable Phase awaitSteadyPhase() {
        return await("Blocked or Running")
                .pollInterval(UserSet.SLOW_POLL)
                .during(STAYS_BLOCKED)
                .atMost(UserSet.TIMEOUT)
                .until(set::status, status -> status.phase() == Phase.BLOCKED || status.phase() == Phase.RUNNING)
                .phase();
    }

    private void runTheCommandInTheStatus() throws IOException, InterruptedException {
        String reason = String.valueOf(set.status().phaseReason());
        Matcher command = APPROVAL.matcher(reason);
        assertThat(command.find())
                .as("phaseReason names the kubectl command: %s", reason)
                .isTrue();
        cluster.kubectl(command.group(1).split(" "));
    }

    private void awaitHealthy() {
        set.awaitIntactVoters(RecoveryCell.REPLICAS);
    }

    private Loss loss(List<String> saved, List<String> replicated, PacedWriter writer) {
        if (!holds(saved)) {
            return Loss.EVERYTHING;
        }
        if (!holds(replicated)) {
            return Loss.UNSAVED;
        }
        return writer.lost().isEmpty() ? Loss.NOTHING : Loss.UNREPLICATED;
    }

    private boolean holds(List<String> keys) {
        try (Jedis master = set.connect()) {
            return master.mget(keys.toArray(String[]::new)).equals(keys);
        }
    }

    private int dataLostEvents() {
        return set.events().stream()
                .filter(event -> event.getReason().equals("DataLost"))
                .mapToInt(event -> Objects.requireNonNullElse(event.getCount(), 1))
                .sum();
    }
}
