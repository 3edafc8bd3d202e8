package io.redisreplicaset.operator.reconcile.pod;

import io.fabric8.kubernetes.api.model.APIGroupList;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClient;

/// Omits a pod's user and group IDs if the cluster assigns them. OpenShift assigns IDs from a per-namespace range, and
/// rejects pods with IDs outside it.
///
/// OpenShift is detected on every call: pods are rarely created, and there is no cache to go stale.
public final class PodSecurityIds {
    private static final String OPENSHIFT = "security.openshift.io";

    private PodSecurityIds() {}

    public static Pod fitted(KubernetesClient client, Pod pod) {
        return areAssigned(client)
                ? pod.edit().withSpec(withoutIds(pod.getSpec())).build()
                : pod;
    }

    public static Job fitted(KubernetesClient client, Job job) {
        return areAssigned(client)
                ? job.edit()
                        .editSpec()
                        .editTemplate()
                        .withSpec(withoutIds(job.getSpec().getTemplate().getSpec()))
                        .endTemplate()
                        .endSpec()
                        .build()
                : job;
    }

    /// Detects OpenShift from the API group list, which is available even while the group's own API server is down.
    private static boolean areAssigned(KubernetesClient client) {
        APIGroupList groups = client.getApiGroups();
        return groups != null && groups.getGroups().stream().anyMatch(group -> OPENSHIFT.equals(group.getName()));
    }

    private static PodSpec withoutIds(PodSpec pod) {
        return pod.edit()
                .editSecurityContext()
                .withRunAsUser(null)
                .withRunAsGroup(null)
                .withFsGroup(null)
                .endSecurityContext()
                .build();
    }
}
