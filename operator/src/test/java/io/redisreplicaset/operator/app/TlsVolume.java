package io.redisreplicaset.operator.app;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.redisreplicaset.operator.desired.TlsSecret;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.Optional;

/// The certificate files of one [FakeKubelet] pod. As with a real kubelet, they are refreshed when the pod changes.
final class TlsVolume {
    private static final String MOUNT = "/etc/rrs-tls";

    private final KubernetesClient client;
    private final Path directory;
    private String podVersion = "";

    TlsVolume(KubernetesClient client, Path directory) {
        this.client = client;
        this.directory = directory;
    }

    /// Replaces the mount path in a container argument with the local directory.
    String withLocalPath(String argument) {
        return argument.replace(MOUNT, directory.toString());
    }

    void refresh(Pod pod) throws IOException {
        Optional<Volume> volume = pod.getSpec().getVolumes().stream()
                .filter(each -> each.getName().equals("tls"))
                .findFirst();
        if (volume.isEmpty() || podVersion.equals(pod.getMetadata().getResourceVersion())) {
            return;
        }
        Secret secret = client.secrets()
                .inNamespace(pod.getMetadata().getNamespace())
                .withName(volume.get().getSecret().getSecretName())
                .require();
        Files.createDirectories(directory);
        for (Map.Entry<String, String> file : TlsSecret.files(secret).entrySet()) {
            Path next = Files.writeString(directory.resolve("next"), file.getValue());
            Files.move(next, directory.resolve(file.getKey()), StandardCopyOption.ATOMIC_MOVE);
        }
        podVersion = pod.getMetadata().getResourceVersion();
    }
}
