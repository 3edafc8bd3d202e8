package io.redisreplicaset.operator.desired;

import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.redisreplicaset.operator.api.PodOverrides;
import io.redisreplicaset.operator.api.RedisReplicaSetSpec;
import java.util.List;

/// The location of a data node's scratch files: the JVM's temporary files and the copy of the runtime configuration.
/// The root file system is read-only.
///
/// The copy holds credentials. It must survive a container restart, and stay out of the data volume, which is
/// snapshotted and which sidecars may read.
enum ScratchSpace {
    /// An emptyDir at `/tmp`, which no other container may mount.
    EMPTY_DIR,

    /// Uses `/dev/shm` for the configuration copy and the data volume for the JVM. This avoids an emptyDir, for which
    /// `kubectl drain` needs `--delete-emptydir-data`.
    NO_VOLUME;

    private static final String VOLUME = "tmp";

    /// Chooses where scratch files go. A pod with sidecars needs the emptyDir, because all its containers share
    /// `/dev/shm` and could read the credentials there.
    static ScratchSpace of(RedisReplicaSetSpec spec) {
        PodOverrides template = spec.podTemplate();
        boolean sharesMemory = template != null
                && (!template.containers().isEmpty()
                        || !template.initContainers().isEmpty()
                        || template.volumeMounts().stream()
                                .anyMatch(mount -> mount.getMountPath().startsWith("/dev")));
        return spec.persistence().enabled() && !sharesMemory ? NO_VOLUME : EMPTY_DIR;
    }

    String profileCopy() {
        return this == EMPTY_DIR ? "/tmp/profile" : "/dev/shm/profile";
    }

    List<Volume> volumes() {
        return this == EMPTY_DIR
                ? List.of(new VolumeBuilder()
                        .withName(VOLUME)
                        .withNewEmptyDir()
                        .endEmptyDir()
                        .build())
                : List.of();
    }

    List<VolumeMount> mounts() {
        return this == EMPTY_DIR ? List.of(NodeContainer.mount(VOLUME, "/tmp", false)) : List.of();
    }

    List<String> javaOptions() {
        return this == EMPTY_DIR ? List.of() : List.of("-Djava.io.tmpdir=" + NodeArguments.DATA_DIRECTORY);
    }
}
