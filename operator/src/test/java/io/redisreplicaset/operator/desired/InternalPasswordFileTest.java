package io.redisreplicaset.operator.desired;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.Pod;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.api.SpecYaml;
import java.util.List;
import org.junit.jupiter.api.Test;

final class InternalPasswordFileTest {
    private final Pod pod = NodePods.pod(SpecYaml.set("cache", "{}"), 0, NodeRole.JOINING, "node:1", TlsSetup.PLAIN);

    @Test
    void the_password_file_argument_matches_a_mounted_file_in_the_original_namespace() {
        assertThat(mountedFiles()).contains(fileOnTheCommandLine());
        assertThat(InternalPasswordFile.isOfOtherNamespace(pod)).isFalse();
    }

    @Test
    void a_pod_copied_to_another_namespace_does_not_find_the_password_file() {
        pod.getMetadata().setNamespace("staging");

        assertThat(mountedFiles()).isNotEmpty().doesNotContain(fileOnTheCommandLine());
        assertThat(InternalPasswordFile.isOfOtherNamespace(pod)).isTrue();
    }

    private List<String> mountedFiles() {
        return pod.getSpec().getVolumes().stream()
                .filter(volume -> volume.getName().equals("internal"))
                .flatMap(volume -> volume.getSecret().getItems().stream())
                .map(item -> "/etc/rrs-internal/" + item.getPath())
                .toList();
    }

    /// Returns the password file argument, with variables expanded as the kubelet does.
    private String fileOnTheCommandLine() {
        Container node = pod.getSpec().getContainers().getFirst();
        String file = node.getArgs().get(node.getArgs().indexOf("--replicaset-password-file") + 1);
        for (EnvVar variable : node.getEnv()) {
            if (variable.getValueFrom() != null
                    && variable.getValueFrom().getFieldRef().getFieldPath().equals("metadata.namespace")) {
                file = file.replace(
                        "$(" + variable.getName() + ")", pod.getMetadata().getNamespace());
            }
        }
        return file;
    }
}
