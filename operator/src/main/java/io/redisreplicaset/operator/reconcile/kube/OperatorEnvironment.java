package io.redisreplicaset.operator.reconcile.kube;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.redisreplicaset.operator.telemetry.OperatorMetrics;
import io.redisreplicaset.operator.telemetry.SetEvents;
import java.time.InstantSource;

/// The operator's Kubernetes client, Event recorder, metrics and clocks.
///
/// @param steadyClock a monotonic clock, for timeouts and delays
/// @param wallClock for user-visible times, and for comparing with API server timestamps
public record OperatorEnvironment(
        KubernetesClient client,
        SetEvents events,
        OperatorMetrics metrics,
        InstantSource steadyClock,
        InstantSource wallClock) {}
