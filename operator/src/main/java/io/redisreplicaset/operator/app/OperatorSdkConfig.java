package io.redisreplicaset.operator.app;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.config.Cloner;
import io.javaoperatorsdk.operator.api.config.ConfigurationServiceOverrider;
import io.javaoperatorsdk.operator.api.config.ControllerConfigurationOverrider;
import io.javaoperatorsdk.operator.processing.event.rate.LinearRateLimiter;
import io.javaoperatorsdk.operator.processing.retry.GenericRetry;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.reconcile.kube.ReconcilePredicate;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.Executors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Configures the Java Operator SDK.
final class OperatorSdkConfig {
    private static final Logger LOG = LoggerFactory.getLogger(OperatorSdkConfig.class);
    private static final int EXIT_FAILURE = 1;

    /// How long shutdown waits for running reconciles. Enough for a routine one; the next operator resumes longer work.
    private static final Duration TERMINATION_TIMEOUT = Duration.ofSeconds(3);

    private static final Duration FOREVER = Duration.ofDays(3_650);
    private static final Duration FIRST_RETRY = Duration.ofMillis(500);
    private static final Duration LONGEST_RETRY = Duration.ofSeconds(15);
    private static final double RETRY_FACTOR = 1.5;

    /// The window of the rate limit that stops reconciles from looping. The limit does not slow a failover, which
    /// runs within one reconcile.
    private static final Duration RATE_PERIOD = Duration.ofMillis(500);

    private static final int RECONCILES_PER_PERIOD = 30;

    private OperatorSdkConfig() {}

    /// Applies the Operator SDK's global settings. [LeaderElector] replaces the SDK's leader election, which
    /// would stop a standby operator from watching the replica sets.
    static void configure(ConfigurationServiceOverrider configuration, KubernetesClient client) {
        configuration
                .withKubernetesClient(client)
                // The client is still needed after the SDK has stopped.
                .withCloseClientOnStop(false)
                // Reconciles block, so each gets a thread and a slow one delays no other.
                .withExecutorService(Executors.newVirtualThreadPerTaskExecutor())
                .withReconciliationTerminationTimeout(TERMINATION_TIMEOUT)
                // Do not clone cached resources, since the operator never modifies them. The SDK clones through JSON,
                // which would drop the parse errors stored in a spec.
                .withResourceCloner(new SameObject())
                .withUseSSAToPatchPrimaryResource(false)
                // Wait out API server failures at startup. No reconcile runs before the caches are synced.
                .withStopOnInformerErrorDuringStartup(false)
                .withCacheSyncTimeout(FOREVER)
                // Exit if an informer dies: a restart is better than a silently stale cache.
                .withInformerStoppedHandler((informer, failure) -> {
                    if (failure != null) {
                        LOG.error("the watch of {} failed permanently: exiting", informer.getApiTypeClass(), failure);
                        Runtime.getRuntime().halt(EXIT_FAILURE);
                    }
                });
    }

    /// Configures the RedisReplicaSet controller, including which updates trigger a reconcile.
    ///
    /// @param namespaces the namespaces to watch; empty for all
    static void configure(ControllerConfigurationOverrider<RedisReplicaSet> controller, Set<String> namespaces) {
        configureAny(controller.withOnUpdateFilter(ReconcilePredicate::isChange), namespaces);
    }

    /// Applies the settings that all controllers share.
    static void configureAny(ControllerConfigurationOverrider<?> controller, Set<String> namespaces) {
        controller
                // Retry forever; the SDK's default gives up after five attempts.
                .withRetry(new GenericRetry()
                        .setInitialInterval(FIRST_RETRY.toMillis())
                        .setIntervalMultiplier(RETRY_FACTOR)
                        .setMaxInterval(LONGEST_RETRY.toMillis())
                        .withoutMaxAttempts())
                .withRateLimiter(new LinearRateLimiter(RATE_PERIOD, RECONCILES_PER_PERIOD));
        if (namespaces.isEmpty()) {
            controller.watchingAllNamespaces();
        } else {
            controller.settingNamespaces(namespaces);
        }
    }

    private static final class SameObject implements Cloner {
        @Override
        public <R extends HasMetadata> R clone(R object) {
            return object;
        }
    }
}
