package io.redisreplicaset.operator.reconcile;

import io.fabric8.kubernetes.api.model.APIGroupList;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClient;

/// Leaves the ids of user and groups to a cluster that assigns them. OpenShift gives each namespace a range, fills it
/// in, and refuses a pod that names an id outside of it.
///
/// The cluster is asked each time: pods are made seldom, and nothing can go stale.
final class PodIds {
    private static final String OPENSHIFT = "security.openshift.io";

    private PodIds() {}

    static Pod fitted(KubernetesClient client, Pod pod) {
        return areAssigned(client)
                ? pod.edit().withSpec(withoutIds(pod.getSpec())).build()
                : pod;
    }

    static Job fitted(KubernetesClient client, Job job) {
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

    /// By the list of all groups, which the API server has even while the group's own server is away.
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
