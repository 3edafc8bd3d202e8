package io.redisreplicaset.operator.reconcile.volume;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceList;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.NonNamespaceOperation;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.redisreplicaset.operator.desired.SetIdentity;
import io.redisreplicaset.operator.desired.VolumeSnapshots;
import java.net.HttpURLConnection;

/// Accesses the VolumeSnapshots of one namespace by name. There is no watch, because most clusters lack the CRD.
public record SnapshotStore(KubernetesClient client, String namespace) {
    private static final ResourceDefinitionContext KIND = new ResourceDefinitionContext.Builder()
            .withGroup(VolumeSnapshots.GROUP)
            .withVersion(VolumeSnapshots.VERSION)
            .withKind(VolumeSnapshots.KIND)
            .withPlural("volumesnapshots")
            .withNamespaced(true)
            .build();

    /// A server-side dry run of [#create].
    public void dryRunCreate(GenericKubernetesResource snapshot) {
        try {
            all().resource(snapshot).dryRun().create();
        } catch (KubernetesClientException refused) {
            if (refused.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
                throw new IllegalStateException(
                        "the cluster has no " + VolumeSnapshots.GROUP + "/" + VolumeSnapshots.VERSION);
            }
            throw refused;
        }
    }

    public void create(GenericKubernetesResource snapshot) {
        all().resource(snapshot).create();
    }

    /// Returns the ID of the replica set whose data the VolumeSnapshot holds.
    ///
    /// @throws IllegalStateException if the VolumeSnapshot does not exist or lacks the set ID annotation
    public String identityOn(String name) {
        String field = "spec.persistence.fromVolumeSnapshot: expected ";
        GenericKubernetesResource snapshot = all().withName(name).get();
        if (snapshot == null) {
            throw new IllegalStateException(field + "a VolumeSnapshot of the namespace " + namespace + ", got " + name);
        }
        return SetIdentity.on(snapshot)
                .orElseThrow(() -> new IllegalStateException(field + "one with the annotation " + SetIdentity.ANNOTATION
                        + " of its source PVC, got " + name));
    }

    private NonNamespaceOperation<
                    GenericKubernetesResource, GenericKubernetesResourceList, Resource<GenericKubernetesResource>>
            all() {
        return client.genericKubernetesResources(KIND).inNamespace(namespace);
    }
}
