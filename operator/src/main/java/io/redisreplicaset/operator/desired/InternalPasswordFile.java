package io.redisreplicaset.operator.desired;

import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import java.util.stream.Stream;

/// Names the internal password file so that a pod copied to another namespace cannot start.
///
/// The mounted file is named after the original namespace, but the node looks for one named after its own. If the copy
/// did start, its restored `node.meta` would connect it to the original master. It would then acknowledge writes in the
/// original node's name.
public final class InternalPasswordFile {
    private static final String PREFIX = "password-in-";
    private static final String NAMESPACE_VARIABLE = "RRS_NODE_NAMESPACE";

    /// The password file's path in the data node's arguments. The kubelet replaces `$(...)` with the pod's namespace.
    static final String PATH = NodeArguments.SET_PASSWORD_DIRECTORY + "/" + PREFIX + "$(" + NAMESPACE_VARIABLE + ")";

    private InternalPasswordFile() {}

    static EnvVar variable() {
        return new EnvVarBuilder()
                .withName(NAMESPACE_VARIABLE)
                .withNewValueFrom()
                .withNewFieldRef("v1", "metadata.namespace")
                .endValueFrom()
                .build();
    }

    static Volume volume(RedisReplicaSet set) {
        Volume volume = NodePods.secret(NodeContainer.SET_PASSWORD_VOLUME, NodeSecret.internalReference(set));
        volume.getSecret()
                .getItems()
                .getFirst()
                .setPath(PREFIX + set.getMetadata().getNamespace());
        return volume;
    }

    /// Whether the pod was copied from another namespace. The name of its password file shows the namespace that it
    /// was created for. Pods of older releases lack that information, and return false.
    public static boolean isOfOtherNamespace(Pod pod) {
        return pod.getSpec().getVolumes().stream()
                .filter(volume -> NodeContainer.SET_PASSWORD_VOLUME.equals(volume.getName()))
                .flatMap(volume -> Stream.ofNullable(volume.getSecret()))
                .flatMap(secret -> secret.getItems().stream())
                .anyMatch(item -> item.getPath().startsWith(PREFIX)
                        && !item.getPath().equals(PREFIX + pod.getMetadata().getNamespace()));
    }
}
