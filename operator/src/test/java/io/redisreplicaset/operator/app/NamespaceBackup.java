package io.redisreplicaset.operator.app;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.desired.Labels;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The objects of one set as a backup tool such as Velero saves them. Also does the garbage collector's work, since
/// the API server of the tests has no controllers.
record NamespaceBackup(KubernetesClient client, RedisReplicaSet set, List<HasMetadata> children) {
    static NamespaceBackup of(OperatedSet set) {
        List<? extends HasMetadata> pvcs = set.client()
                .persistentVolumeClaims()
                .inNamespace(set.namespace())
                .list()
                .getItems();
        return new NamespaceBackup(
                set.client(),
                set.set().require(),
                Stream.<HasMetadata>concat(set.objects().stream(), pvcs.stream())
                        .filter(object -> set.name()
                                .equals(object.getMetadata().getLabels().get(Labels.SET)))
                        .toList());
    }

    /// Restores everything but the set. A pod keeps its status, and so the address of the original pod.
    void restoreChildren(String namespace, boolean keepsOwners) {
        for (HasMetadata child : children) {
            HasMetadata copy = portable(child, namespace);
            if (!keepsOwners) {
                copy.getMetadata().setOwnerReferences(List.of());
            }
            if (copy instanceof Service service
                    && !"None".equals(service.getSpec().getClusterIP())) {
                service.getSpec().setClusterIP(null);
                service.getSpec().setClusterIPs(null);
            }
            HasMetadata created = client.resource(copy).create();
            if (child instanceof Pod pod) {
                replaceStatus(created, pod.getStatus());
            }
        }
    }

    void restoreSet(String namespace, boolean keepsAnnotations, boolean keepsStatus) {
        RedisReplicaSet copy = portable(set, namespace);
        if (!keepsAnnotations) {
            copy.getMetadata().setAnnotations(Map.of());
        }
        RedisReplicaSet created = client.resource(copy).create();
        if (keepsStatus) {
            replaceStatus(created, set.getStatus());
        }
    }

    /// Removes the children's owner references, like `kubectl delete --cascade=orphan`.
    void orphanChildren() {
        children.forEach(child -> removeFromMetadata(child, "ownerReferences"));
    }

    /// Deletes the children that have an owner reference, as the garbage collector does once the owner is gone.
    void deleteOwnedChildren() {
        children.stream()
                .filter(child -> !child.getMetadata().getOwnerReferences().isEmpty())
                .forEach(child -> client.resource(child).delete());
    }

    void deleteAll() {
        client.resource(set).delete();
        for (HasMetadata child : children) {
            if (child instanceof PersistentVolumeClaim) {
                removeFromMetadata(child, "finalizers");
            }
            client.resource(child).delete();
        }
    }

    void removeFromMetadata(HasMetadata object, String field) {
        client.resource(object)
                .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"metadata\":{\"%s\":null}}".formatted(field));
    }

    void replaceStatus(HasMetadata object, Object status) {
        Map<String, Object> replacement = Map.of("op", "add", "path", "/status", "value", status);
        client.resource(object)
                .subresource("status")
                .patch(
                        PatchContext.of(PatchType.JSON),
                        client.getKubernetesSerialization().asJson(List.of(replacement)));
    }

    private <T extends HasMetadata> T portable(T object, String namespace) {
        T copy = client.getKubernetesSerialization().clone(object);
        ObjectMeta metadata = copy.getMetadata();
        metadata.setNamespace(namespace);
        metadata.setUid(null);
        metadata.setResourceVersion(null);
        metadata.setManagedFields(null);
        return copy;
    }
}
