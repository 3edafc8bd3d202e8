package io.redisreplicaset.operator.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;

/// A set with volumes and one without, on three Kubernetes nodes and a spare. [NodeLossBench] measures the times.
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Isolated("powers off Kubernetes nodes")
final class NodeLossE2E {
    private static final String SPARE = "node4";
    private static final Duration PACE = Duration.ofMillis(10);
    private static final Duration NEVER = Duration.ofHours(1);
    private static final Duration SHORT_GRACE = Duration.ofSeconds(12);
    private static final String TIMEOUT = "--timeout=" + UserSet.TIMEOUT.toSeconds() + "s";
    private static final String SPEC = "replicas: 3, durability: Quorum, terminationGracePeriodSeconds: 10,"
            + " nodeFailure: {replacePodAfterSeconds: 10, replaceVolumeAfterSeconds: 10}";

    @RegisterExtension
    static final KubernetesCluster CLUSTER = KubernetesCluster.withShortLivedNodes();

    private final UserSet cache = CLUSTER.set("cache");
    private final UserSet ledger = CLUSTER.set("ledger");

    @BeforeAll
    static void placeBothSetsAndTheOperatorOnThreeNodes() throws IOException, InterruptedException {
        CLUSTER.workers().scale(3);
        UserSet cache = CLUSTER.set("cache").apply("{" + SPEC + "}");
        UserSet ledger = CLUSTER.set("ledger").apply("{" + SPEC + ", persistence: {enabled: true, size: 100Mi}}");
        cache.awaitSpread();
        ledger.awaitSpread();
        CLUSTER.operator().awaitAllReady();
        CLUSTER.workers().scale(4);
    }

    @Test
    @Order(1)
    void no_write_is_lost_when_the_kubernetes_node_of_the_operator_leader_fails_and_returns()
            throws IOException, InterruptedException {
        Workers workers = CLUSTER.workers();
        // Kubernetes must not notice the loss yet, or it would remove the endpoints in the operator's place.
        workers.gracePeriod(NEVER);
        String victim = ledger.moveMasterTo(CLUSTER.operator().node()::equals);
        cache.moveMasterTo(node -> !node.equals(victim));
        String lostMaster = ledger.master();
        String lostReplica = cache.podOn(victim);
        String lostPvc = pvcOf(ledger.pod(lostMaster));

        try (PacedWriter toCache = cache.writer(PacedWriter.SHORT_REPLY_MILLIS)
                        .pacedAt(PACE)
                        .warmedUp();
                PacedWriter toLedger = ledger.writer(PacedWriter.SHORT_REPLY_MILLIS)
                        .pacedAt(PACE)
                        .warmedUp()) {
            workers.powerOff(victim);

            awaitOutOfTheClientsPath(ledger, lostMaster);
            awaitOutOfTheClientsPath(cache, lostReplica);
            toLedger.awaitWrite();
            toCache.awaitWrite();
            assertThat(workers.isReady(victim)).isTrue();

            workers.gracePeriod(SHORT_GRACE);

            awaitReplacedOnTheSpare(cache, lostReplica, victim);
            awaitReplacedOnTheSpare(ledger, lostMaster, victim);
            cache.awaitReasons("PodReplaced");
            ledger.awaitReasons("FailoverCompleted", "VolumeReplaced");
            assertThat(pvcOf(ledger.pod(lostMaster))).isNotEqualTo(lostPvc);
            List<String> pods = ledger.podUids();

            workers.powerOn(victim);

            CLUSTER.operator().awaitAllReady();
            toLedger.awaitWrite();
            toCache.awaitWrite();
            cache.awaitSpread();
            assertThat(ledger.awaitSpread().podUids()).isEqualTo(pods);
            assertIsKept(lostPvc);
            assertThat(toLedger.lost()).isEmpty();
            assertThat(toCache.lost()).isEmpty();
        } finally {
            workers.repair();
        }
    }

    @Test
    @Order(2)
    void draining_each_node_in_turn_loses_no_write() throws IOException, InterruptedException {
        List<String> cachePods = cache.awaitRunning(3).podUids();
        List<String> ledgerPods = ledger.awaitRunning(3).podUids();

        try (PacedWriter toCache = cache.writer().pacedAt(PACE).warmedUp();
                PacedWriter toLedger = ledger.writer().pacedAt(PACE).warmedUp()) {
            for (String node : CLUSTER.workers().names()) {
                drain(node, "--pod-selector=redisreplicaset.io/set=cache", "--delete-emptydir-data");
                drain(node, "--pod-selector=redisreplicaset.io/set!=cache", "--delete-emptydir-data=false");
                CLUSTER.kubectl("uncordon", node);
            }
            cache.awaitSpread();
            ledger.awaitSpread();
            toCache.awaitWrite();
            toLedger.awaitWrite();

            assertThat(toCache.lost()).isEmpty();
            assertThat(toLedger.lost()).isEmpty();
        }
        assertThat(cache.podUids()).doesNotContainAnyElementsOf(cachePods);
        assertThat(ledger.podUids()).doesNotContainAnyElementsOf(ledgerPods);
    }

    /// Only the disruption budgets keep the next drain from taking a second voter.
    private static void drain(String node, String pods, String emptyDirs) throws IOException, InterruptedException {
        CLUSTER.kubectl("drain", node, pods, emptyDirs, TIMEOUT);
    }

    private static void awaitOutOfTheClientsPath(UserSet set, String lost) {
        await(lost + " leaves the clients' path").atMost(UserSet.TIMEOUT).untilAsserted(() -> {
            assertThat(set.status().master()).isNotNull().isNotEqualTo(lost);
            assertThat(set.status().readyReplicas()).isEqualTo(2);
            assertThat(set.pod(lost).getMetadata().getLabels()).doesNotContainKey("redisreplicaset.io/role");
            assertThat(set.readyMasterEndpoints()).containsExactly(set.master());
            assertThat(set.endpoints("")).doesNotContain(lost);
            assertThat(set.endpoints("-ro")).hasSize(1).doesNotContain(lost, set.master());
            assertThat(set.endpoints("-sentinel")).hasSize(2).doesNotContain(lost);
        });
    }

    private static void awaitReplacedOnTheSpare(UserSet set, String lost, String victim)
            throws IOException, InterruptedException {
        await(lost + " is replaced").atMost(UserSet.TIMEOUT).until(() -> set.isSpreadWithout(victim));
        assertThat(set.placement()).containsEntry(lost, SPARE);
        CLUSTER.kubectl("wait", "--for=condition=FaultTolerant", TIMEOUT, "rrs/" + set.name());
    }

    private static void assertIsKept(String name) {
        PersistentVolumeClaim pvc = CLUSTER.client()
                .persistentVolumeClaims()
                .inNamespace(CLUSTER.namespace())
                .withName(name)
                .require();
        assertThat(pvc.getMetadata().getDeletionTimestamp()).isNull();
        assertThat(pvc.getStatus().getPhase()).isEqualTo("Bound");
    }

    private static String pvcOf(Pod pod) {
        return pod.getSpec().getVolumes().stream()
                .map(Volume::getPersistentVolumeClaim)
                .filter(Objects::nonNull)
                .findFirst()
                .orElseThrow()
                .getClaimName();
    }
}
