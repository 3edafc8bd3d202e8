package io.redisreplicaset.operator.app;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.deser.std.StringDeserializer;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.impl.KubernetesClientImpl;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// Creates the Kubernetes client, from the in-cluster configuration or else the kubeconfig.
final class ClusterClient {
    /// The timeout of API requests. It is short because a failover may be waiting, and a retry is often faster.
    private static final int REQUEST_TIMEOUT_MILLIS = 5_000;

    /// Few retries, because callers have their own retry logic.
    private static final int REQUEST_RETRIES = 2;

    /// The first delay before a broken watch reconnects. The fabric8 client backs off to at most 32 times this
    /// value, so watches resume within 1.6 s after any outage.
    private static final int WATCH_RECONNECT_MILLIS = 50;

    private ClusterClient() {}

    static KubernetesClient open() {
        return open(withShortTimeouts(new ConfigBuilder().build()));
    }

    /// Creates the Kubernetes client without fabric8's builder, which offers no way to wrap the HTTP client in a
    /// concurrency limiter.
    static KubernetesClient open(Config config) {
        return new KubernetesClientImpl(
                new ApiConcurrencyLimiter(
                        SupervisedHttpClient.factory().newBuilder(config).build()),
                config,
                KubernetesClientImpl.DEFAULT_EXECUTOR_SUPPLIER,
                serialization());
    }

    static Config withShortTimeouts(Config found) {
        return new ConfigBuilder(found)
                .withRequestTimeout(REQUEST_TIMEOUT_MILLIS)
                .withConnectionTimeout(REQUEST_TIMEOUT_MILLIS)
                .withRequestRetryBackoffLimit(REQUEST_RETRIES)
                .withWatchReconnectInterval(WATCH_RECONNECT_MILLIS)
                .build();
    }

    /// Skips `managedFields` when deserializing: they are unused, and make up half of every cached object.
    static KubernetesSerialization serialization() {
        KubernetesSerialization serialization = new KubernetesSerialization(
                JsonMapper.builder()
                        .addMixIn(ObjectMeta.class, WithoutManagedFields.class)
                        .addModule(new SimpleModule().addDeserializer(String.class, new InternedStrings()))
                        .build(),
                // Disable the classpath search for kinds: the first unknown kind would load 40 MB of model classes.
                false);
        // Register Status, with which the API server reports an expired watch. If it cannot be parsed, the watch
        // retries the same resourceVersion forever.
        serialization.registerKubernetesResource(Status.class);
        return serialization;
    }

    @JsonIgnoreProperties("managedFields")
    private interface WithoutManagedFields {}

    /// Cached objects repeat the same labels, arguments and condition messages thousands of times.
    private static final class InternedStrings extends JsonDeserializer<String> {
        @Override
        public @Nullable String deserialize(JsonParser parser, DeserializationContext context) throws IOException {
            String text = StringDeserializer.instance.deserialize(parser, context);
            return text == null ? null : text.intern();
        }
    }
}
