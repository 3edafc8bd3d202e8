package io.redisreplicaset.operator.app;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;

/// Writes the status fields that a storage driver or a cloud provider would. These are merge patches, because
/// `editStatus` and `updateStatus` fail with a conflict if the operator writes the object at the same time.
final class StatusPatches {
    private StatusPatches() {}

    /// Binds the PVC with its requested capacity.
    static void bind(Resource<PersistentVolumeClaim> pvc) {
        var requests = pvc.require().getSpec().getResources().getRequests();
        merge(pvc, "{\"phase\": \"Bound\", \"capacity\": {\"storage\": \"%s\"}}".formatted(requests.get("storage")));
    }

    static void assignLoadBalancer(Resource<Service> service, String hostname) {
        merge(service, "{\"loadBalancer\": {\"ingress\": [{\"hostname\": \"%s\"}]}}".formatted(hostname));
    }

    private static void merge(Resource<?> resource, String status) {
        resource.subresource("status").patch(PatchContext.of(PatchType.JSON_MERGE), "{\"status\": " + status + "}");
    }
}
