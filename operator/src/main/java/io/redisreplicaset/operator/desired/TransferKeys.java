package io.redisreplicaset.operator.desired;

import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.Volume;
import io.redisreplicaset.operator.api.DecryptionSpec;
import java.util.List;
import java.util.Optional;

/// Gives a [TransferContainer] its age keys.
final class TransferKeys {
    private static final String VOLUME = "decryption-keys";
    private static final String DIRECTORY = "/decryption/";

    /// The operator's JVM has only its first compiler. With the second, the cipher and SHA-256 are four times as fast,
    /// for 10 MB. Unlike [NodeContainer#JAVA_OPTIONS_VARIABLE], this variable overrides the image's command line.
    private static final EnvVar FAST_CIPHER = new EnvVar("_JAVA_OPTIONS", "-XX:TieredStopAtLevel=4", null);

    private TransferKeys() {}

    /// Makes the container encrypt what it writes. Public keys are no secret, so they are arguments.
    static void encrypt(ContainerBuilder container, List<String> recipients) {
        recipients.forEach(key -> container.addToArgs("--recipient=" + key));
        if (!recipients.isEmpty()) {
            container.addToEnv(FAST_CIPHER);
        }
    }

    /// Mounts the private keys, and returns the volume that the pod needs for that. The path has the Secret's name, so
    /// that errors name it, and so that the arguments differ for another Secret.
    static Optional<Volume> decrypt(ContainerBuilder container, Optional<DecryptionSpec> decryption) {
        decryption.ifPresent(keys -> container
                .addToArgs("--identity=" + DIRECTORY + keys.secretName())
                .addToEnv(FAST_CIPHER)
                .addToVolumeMounts(NodeContainer.mount(VOLUME, DIRECTORY + keys.secretName(), true)));
        return decryption.map(keys -> TransferContainer.optionalSecret(VOLUME, keys.secretName()));
    }
}
