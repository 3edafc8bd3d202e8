/// End-to-end tests on a full Kubernetes cluster: controllers, kubelet, containers and the packaged operator.
///
/// [KubernetesCluster] gives each test class its own namespace on a cluster with the operator installed. The tests do
/// not depend on the kind of cluster. If none is available, the class is skipped with a one-line reason.
///
/// | cluster | used when | source of the images |
/// |---|---|---|
/// | [GivenCluster] | `RRS_KUBECONFIG` names one | it has or pulls `RRS_OPERATOR_IMAGE` and `RRS_NODE_IMAGE` |
/// | [K3sCluster] | Docker is running and has the k3s image | the tars that `make image` writes |
/// | [DevelopmentCluster] | `config/cluster/up` can start one | the same tars |
///
/// [RecoveryMatrixE2E] checks each [RecoveryCell] of the manual's [RecoveryTable]: a [RecoveryColumn] owns a set, and a
/// [RecoveryTrial] injects one fault and returns the [RecoveryOutcome].
@NullMarked
package io.redisreplicaset.operator.cluster;

import org.jspecify.annotations.NullMarked;
