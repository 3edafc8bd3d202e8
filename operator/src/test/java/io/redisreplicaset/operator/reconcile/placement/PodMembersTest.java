package io.redisreplicaset.operator.reconcile.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.redisreplicaset.operator.desired.PvcName;
import io.redisreplicaset.operator.placement.Member;
import io.redisreplicaset.operator.reconcile.informer.KubernetesNode;
import io.redisreplicaset.operator.reconcile.volume.MemberPvcs;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// How pods, PVCs and Kubernetes nodes are read: [PodMembers], [MemberPvcs] and [NodeConstraints].
final class PodMembersTest {
    private static final KubernetesSerialization YAML = new KubernetesSerialization();

    private static Pod pod(String spec, String conditions) {
        return YAML.unmarshal(
                "metadata: {name: cache-1, uid: u}\nspec: " + spec + "\nstatus: {conditions: " + conditions + "}",
                Pod.class);
    }

    private static KubernetesNode host(String ready) {
        return KubernetesNode.of(YAML.unmarshal(
                "metadata: {name: worker, labels: {pool: data, cores: '8'}}\n"
                        + "status: {conditions: [{type: Ready, status: '" + ready + "'}]}",
                Node.class));
    }

    private static PersistentVolumeClaim pvc(String metadata) {
        return YAML.unmarshal("metadata: " + metadata, PersistentVolumeClaim.class);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            [{type: Ready, status: "False"}, {type: ContainersReady, status: "True"}]                                 | true
            [{type: DisruptionTarget, status: "True", reason: DeletionByTaintManager}]                                | true
            [{type: Ready, status: "False"}, {type: ContainersReady, status: "False"}]                                | false
            [{type: Ready, status: "False", reason: ReadinessGatesNotReady}, {type: ContainersReady, status: "True"}] | false
            """)
    void without_permission_to_read_nodes_a_lost_node_is_detected_from_the_pod_status(
            String conditions, boolean isLost) {
        Member member = PodMembers.of(pod("{nodeName: worker}", conditions), Optional.empty(), _ -> Optional.empty());

        assertThat(member.lostKubernetesNode().isPresent()).isEqualTo(isLost);
    }

    @Test
    void a_pending_pod_counts_as_lost_only_if_the_kubernetes_node_of_its_volume_is_not_ready() {
        Pod pending = pod("{}", "[{type: PodScheduled, status: 'False', message: had volume node affinity conflict}]");
        Optional<PersistentVolumeClaim> pvc =
                Optional.of(pvc("{annotations: {volume.kubernetes.io/selected-node: worker}}"));

        assertThat(PodMembers.of(pending, pvc, _ -> Optional.of(host("True"))).lostKubernetesNode())
                .isEmpty();
        assertThat(PodMembers.of(pending, pvc, _ -> Optional.of(host("Unknown")))
                        .lostKubernetesNode())
                .isPresent();
        assertThat(PodMembers.of(pending, pvc, _ -> Optional.empty()).lostKubernetesNode())
                .isPresent();
    }

    @Test
    void a_pod_that_is_unschedulable_during_a_drain_does_not_count_as_lost() {
        Pod drained = pod(
                "{}",
                "[{type: PodScheduled, status: 'False', message: '1 were unschedulable, 2 had volume node affinity conflict'}]");

        assertThat(PodMembers.of(drained, Optional.of(pvc("{name: static}")), _ -> Optional.empty())
                        .lostKubernetesNode())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"worker, NONE", "other, POD"})
    void a_pod_whose_pvc_brought_it_back_to_the_same_kubernetes_node_is_not_moved_again(
            String movedFrom, Member.Mobility mobility) {
        Pod pod = PodMembers.movable(pod("{nodeName: worker}", "[]"));
        PersistentVolumeClaim pvc = pvc("{annotations: {redisreplicaset.io/moved-from: " + movedFrom + "}}");

        assertThat(PodMembers.of(pod, Optional.of(pvc), _ -> Optional.empty()).mobility())
                .isEqualTo(mobility);
    }

    @Test
    void a_pvc_labelled_as_replaced_is_never_reused() {
        MemberPvcs pvcs = new MemberPvcs(
                "cache",
                List.of(
                        pvc("{name: data-cache-0}"),
                        pvc("{name: data-cache-1, labels: {redisreplicaset.io/replaced: node-lost}}"),
                        pvc("{name: data-cache-2, labels: {redisreplicaset.io/replaced: node-lost}}"),
                        pvc("{name: data-cache-2-r1, labels: {redisreplicaset.io/replaced: moved}}"),
                        pvc("{name: data-cache-3-r4}")));

        assertThat(IntStream.range(0, 5).mapToObj(pvcs::current).map(PvcName::toString))
                .containsExactly(
                        "data-cache-0", "data-cache-1-r1", "data-cache-2-r2", "data-cache-3-r4", "data-cache-4");
        assertThat(pvcs.lostPredecessor(pvcs.current(1))).contains("data-cache-1");
        assertThat(pvcs.lostPredecessor(pvcs.current(2))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            matchExpressions: [{key: pool, operator: In, values: [data]}]      | true
            matchExpressions: [{key: pool, operator: NotIn, values: [data]}]   | false
            matchExpressions: [{key: gpu, operator: DoesNotExist}]             | true
            matchExpressions: [{key: gpu, operator: Exists}]                   | false
            matchExpressions: [{key: cores, operator: Gt, values: ["4"]}]      | true
            matchExpressions: [{key: pool, operator: Lt, values: ["4"]}]       | false
            matchFields: [{key: metadata.name, operator: In, values: [other]}] | false
            """)
    void a_pod_can_move_only_to_a_kubernetes_node_that_matches_its_required_node_affinity(String term, boolean admits) {
        Pod pod = pod(
                "{affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{"
                        + term + "}]}}}}",
                "[]");

        assertThat(NodeConstraints.admit(pod.getSpec(), host("True"))).isEqualTo(admits);
    }
}
