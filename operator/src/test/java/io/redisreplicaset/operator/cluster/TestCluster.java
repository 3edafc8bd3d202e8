package io.redisreplicaset.operator.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/// A running Kubernetes cluster of any supported kind.
sealed interface TestCluster permits GivenCluster, K3sCluster, DevelopmentCluster {
    String OPERATOR_IMAGE = "docker.io/redisreplicaset/operator";
    String NODE_IMAGE = "docker.io/redisreplicaset/node";

    /// A cluster, or why there is none of that kind.
    sealed interface Search {
        record Found(TestCluster cluster) implements Search {}

        record Nothing(String why) implements Search {}
    }

    Path kubeconfig();

    /// The operator image without its tag, which the chart supplies.
    default String operatorImage() {
        return OPERATOR_IMAGE;
    }

    /// The data node image, or empty for the chart's default.
    default Optional<String> nodeImage() {
        return Optional.empty();
    }

    /// Sends a signal to the main process of a pod, from outside the pod.
    ///
    /// @return whether this cluster supports sending signals
    default boolean signal(String namespace, String pod, String signal) throws IOException, InterruptedException {
        return false;
    }

    /// Releases the cluster after the last test.
    void release() throws IOException, InterruptedException;
}
