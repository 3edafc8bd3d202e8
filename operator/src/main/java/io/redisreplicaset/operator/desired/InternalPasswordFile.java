package io.redisreplicaset.operator.desired;

import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import java.util.stream.Stream;

/// The file with the internal password, which a pod finds only in the namespace that it was created for.
///
/// The volume names the file after the set's namespace, and the command line after the pod's. So the data node of a
/// copied pod does not start. It would otherwise follow the master in its restored `node.meta`, which is the
/// original's, and acknowledge that master's writes under the identity of a real voter.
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

    /// Whether the pod was copied from another namespace, judging by the namespace in its password file's name.
    /// False for pods of older releases, whose file name has none.
    public static boolean isOfOtherNamespace(Pod pod) {
        return pod.getSpec().getVolumes().stream()
                .filter(volume -> NodeContainer.SET_PASSWORD_VOLUME.equals(volume.getName()))
                .flatMap(volume -> Stream.ofNullable(volume.getSecret()))
                .flatMap(secret -> secret.getItems().stream())
                .anyMatch(item -> item.getPath().startsWith(PREFIX)
                        && !item.getPath().equals(PREFIX + pod.getMetadata().getNamespace()));
    }
}
