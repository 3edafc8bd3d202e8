package io.redisreplicaset.operator.reconcile.informer;

import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.ReducedStateItemStore;
import io.javaoperatorsdk.operator.processing.event.source.AbstractEventSource;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Watches Kubernetes nodes and caches a [KubernetesNode] for each.
///
/// This is not an Operator SDK informer, because those exit the process on failure. A namespace-scoped operator has no
/// permission to read nodes, and must work without them.
public final class KubernetesNodeEventSource extends AbstractEventSource<Node, RedisReplicaSet> {
    private static final Logger LOG = LoggerFactory.getLogger(KubernetesNodeEventSource.class);

    /// How long startup waits for the list of Kubernetes nodes. A replication tree that is planned before their
    /// zones are known must be rearranged later, but a longer wait could delay a failover.
    private static final Duration INITIAL_LIST_TIMEOUT = Duration.ofSeconds(3);

    /// The page size for listing: a Node object is tens of kilobytes, and a cluster may have thousands.
    private static final long PAGE_SIZE = 50;

    private final KubernetesClient client;
    private final Consumer<String> changed;
    private final Map<String, KubernetesNode> hosts = new ConcurrentHashMap<>();
    private volatile @Nullable SharedIndexInformer<Node> informer;

    /// @param changed called with the name of each Kubernetes node that is added or changed
    public KubernetesNodeEventSource(KubernetesClient client, Consumer<String> changed) {
        super(Node.class, "hosts");
        this.client = client;
        this.changed = changed;
    }

    public Optional<KubernetesNode> named(String name) {
        return Optional.ofNullable(hosts.get(name));
    }

    /// Returns all cached Kubernetes nodes; empty if the operator has no permission to read them.
    public Collection<KubernetesNode> all() {
        return Collections.unmodifiableCollection(hosts.values());
    }

    /// Always empty: Kubernetes nodes do not belong to a replica set.
    @Override
    public Set<Node> getSecondaryResources(RedisReplicaSet set) {
        return Set.of();
    }

    @Override
    public void start() {
        super.start();
        if (isForbidden()) {
            LOG.info("the operator has no permission to list Kubernetes nodes: their cordons and "
                    + "taints are ignored");
            return;
        }
        SharedIndexInformer<Node> fresh = client.nodes()
                .withLimit(PAGE_SIZE)
                .runnableInformer(0)
                .itemStore(new ReducedStateItemStore<>(
                        ReducedStateItemStore.NAME_KEY_STATE, Node.class, client.getKubernetesSerialization()))
                .exceptionHandler((_, _) -> true)
                .addEventHandler(new CacheUpdater());
        informer = fresh;
        try {
            fresh.start().toCompletableFuture().get(INITIAL_LIST_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException late) {
            LOG.warn(
                    "listing Kubernetes nodes did not finish within {} s: continuing startup without them",
                    INITIAL_LIST_TIMEOUT.toSeconds());
        } catch (InterruptedException over) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean isForbidden() {
        try {
            client.nodes().list(new ListOptionsBuilder().withLimit(1L).build());
            return false;
        } catch (KubernetesClientException failed) {
            return failed.getCode() == HttpURLConnection.HTTP_FORBIDDEN;
        }
    }

    @Override
    public void stop() {
        super.stop();
        Optional.ofNullable(informer).ifPresent(SharedIndexInformer::close);
    }

    private final class CacheUpdater implements ResourceEventHandler<Node> {
        @Override
        public void onAdd(Node node) {
            KubernetesNode host = KubernetesNode.of(node);
            if (!host.equals(hosts.put(host.name(), host))) {
                changed.accept(host.name());
            }
        }

        @Override
        public void onUpdate(Node before, Node after) {
            onAdd(after);
        }

        @Override
        public void onDelete(Node node, boolean isLastStateUnknown) {
            hosts.remove(node.getMetadata().getName());
        }
    }
}
