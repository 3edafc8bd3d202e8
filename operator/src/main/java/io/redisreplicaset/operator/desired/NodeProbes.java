package io.redisreplicaset.operator.desired;

import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.ProbeBuilder;

/// Builds the startup, readiness and liveness probes of a data node.
///
/// Readiness is probed every second, because it helps detect a dead master. Startup and liveness check only that the
/// event loop runs: a node may wait a long time for its role or a full sync, and killing it would restart that wait.
final class NodeProbes {
    private static final String ALIVE = "/livez";
    private static final String READY = "/readyz";

    private static final int START_SECONDS = 120;

    /// The interval of the liveness probe. Six failures (30 s) restart the container. That gives a paused process
    /// or machine time to recover, but still ends a deadlock.
    private static final int LIVENESS_PERIOD_SECONDS = 5;

    private static final int LIVENESS_FAILURES = 6;
    private static final int READINESS_FAILURES = 2;

    private NodeProbes() {}

    static Probe startup() {
        return probe(ALIVE, 1, START_SECONDS);
    }

    static Probe readiness() {
        return probe(READY, 1, READINESS_FAILURES);
    }

    static Probe liveness() {
        return probe(ALIVE, LIVENESS_PERIOD_SECONDS, LIVENESS_FAILURES);
    }

    private static Probe probe(String path, int periodSeconds, int failures) {
        return new ProbeBuilder()
                .withNewHttpGet()
                .withPath(path)
                .withNewPort(NodePorts.ADMIN_NAME)
                .withScheme("HTTP")
                .endHttpGet()
                .withPeriodSeconds(periodSeconds)
                .withTimeoutSeconds(periodSeconds)
                .withFailureThreshold(failures)
                .withSuccessThreshold(1)
                .build();
    }
}
