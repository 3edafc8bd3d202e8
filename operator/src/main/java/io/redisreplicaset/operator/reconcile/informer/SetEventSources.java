package io.redisreplicaset.operator.reconcile.informer;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.inbound.SimpleInboundEventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.desired.Labels;
import io.redisreplicaset.operator.desired.MasterEndpointSlice;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// The informers for secondary resources, one per kind, limited to objects with the operator's label. They trigger
/// reconciles and serve as the read cache.
public final class SetEventSources {
    private static final String SELECTOR = Labels.MANAGED_BY + "=" + Labels.OPERATOR + "," + Labels.SET;

    /// The label selector for EndpointSlices that the operator writes. The set's labels alone would also match the
    /// slices that Kubernetes manages, which inherit their Service's labels.
    private static final String OWN_SLICES = SELECTOR + "," + MasterEndpointSlice.WRITER_LABEL + "=" + Labels.OPERATOR;

    public final PodEventSource pods;
    public final KubernetesNodeEventSource kubernetesNodes;
    public final InformerEventSource<Service, RedisReplicaSet> services;
    public final InformerEventSource<ServiceAccount, RedisReplicaSet> accounts;
    public final InformerEventSource<PodDisruptionBudget, RedisReplicaSet> budgets;
    public final InformerEventSource<NetworkPolicy, RedisReplicaSet> policies;
    public final InformerEventSource<EndpointSlice, RedisReplicaSet> slices;
    public final InformerEventSource<PersistentVolumeClaim, RedisReplicaSet> pvcs;

    /// Triggers a reconcile for changes that no informer sees, such as a status change pushed by a data node.
    public final SimpleInboundEventSource<RedisReplicaSet> nodes = new SimpleInboundEventSource<>("data-nodes");

    /// @param podListener called with the replica set's ID whenever one of its pods or their Kubernetes nodes changes
    public SetEventSources(
            EventSourceContext<RedisReplicaSet> context, PodWriteCache overlay, Consumer<ResourceID> podListener) {
        pods = new PodEventSource(configuration(Pod.class, "pods"), context, overlay, podListener);
        kubernetesNodes = new KubernetesNodeEventSource(
                context.getClient(), host -> setsOn(host).forEach(podListener));
        services = new InformerEventSource<>(configuration(Service.class, "services"), context);
        accounts = new InformerEventSource<>(configuration(ServiceAccount.class, "service-accounts"), context);
        budgets = new InformerEventSource<>(configuration(PodDisruptionBudget.class, "disruption-budgets"), context);
        policies = new InformerEventSource<>(configuration(NetworkPolicy.class, "network-policies"), context);
        pvcs = new InformerEventSource<>(configuration(PersistentVolumeClaim.class, "claims"), context);
        slices = new InformerEventSource<>(configuration(EndpointSlice.class, "endpoint-slices", OWN_SLICES), context);
    }

    private Stream<ResourceID> setsOn(String host) {
        // Return nothing until the pod informer has started. No change is missed, because every replica set is
        // reconciled after startup anyway.
        return pods.isRunning()
                ? pods.list(pod -> host.equals(pod.getSpec().getNodeName()))
                        .flatMap(pod -> setOf(pod).stream())
                        .distinct()
                : Stream.empty();
    }

    public List<EventSource<?, RedisReplicaSet>> all() {
        return List.of(pods, kubernetesNodes, services, accounts, budgets, policies, pvcs, slices, nodes);
    }

    private static <T extends HasMetadata> InformerEventSourceConfiguration<T> configuration(
            Class<T> kind, String name) {
        return configuration(kind, name, SELECTOR);
    }

    private static <T extends HasMetadata> InformerEventSourceConfiguration<T> configuration(
            Class<T> kind, String name, String selector) {
        return InformerEventSourceConfiguration.from(kind, RedisReplicaSet.class)
                .withName(name)
                .withLabelSelector(selector)
                .withNamespacesInheritedFromController()
                .withSecondaryToPrimaryMapper(SetEventSources::setOf)
                .withOnUpdateFilter((after, before) -> kind.equals(Pod.class) || isSpecOrMetadataChange(after, before))
                .build();
    }

    /// Filters out status-only updates, such as those of a PodDisruptionBudget after every pod change.
    private static boolean isSpecOrMetadataChange(HasMetadata after, HasMetadata before) {
        Long generation = after.getMetadata().getGeneration();
        return generation == null
                || !generation.equals(before.getMetadata().getGeneration())
                || !after.getMetadata()
                        .getOwnerReferences()
                        .equals(before.getMetadata().getOwnerReferences())
                || !Objects.equals(
                        after.getMetadata().getLabels(), before.getMetadata().getLabels())
                || !Objects.equals(
                        after.getMetadata().getAnnotations(),
                        before.getMetadata().getAnnotations());
    }

    /// Returns the RedisReplicaSet named in the object's label, if any. Owner references are not checked.
    static Set<ResourceID> setOf(HasMetadata object) {
        Map<String, String> labels = object.getMetadata().getLabels();
        String set = labels == null ? null : labels.get(Labels.SET);
        return set == null
                ? Set.of()
                : Set.of(new ResourceID(set, object.getMetadata().getNamespace()));
    }
}
