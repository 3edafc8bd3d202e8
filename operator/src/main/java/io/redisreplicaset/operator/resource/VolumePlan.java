package io.redisreplicaset.operator.resource;

import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.PersistenceSpec;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.SetCondition;
import io.redisreplicaset.operator.desired.PvcRequest;
import io.redisreplicaset.operator.topology.model.DiskSpace;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Decides which PVC to expand next, and whether all have enough free space.
///
/// PVCs expand one at a time, because some storage is slow or unavailable during expansion. All get the same size,
/// because all hold the same data.
///
/// @param awaitingVolume the data nodes that still have an emptyDir
public record VolumePlan(PersistenceSpec spec, List<Volume> volumes, Set<String> awaitingVolume) {
    private static final int FILLING_PERCENT = 85;
    private static final long MIB = 1 << 20;

    /// The observed size and disk space of one PVC.
    ///
    /// @param requestedBytes the PVC's storage request
    /// @param capacityBytes the PVC's actual capacity
    /// @param hasOwnRequest whether the operator resized it to `requestedBytes`
    /// @param needsReplacement whether the spec has given up its size or class
    public record Volume(
            String pvc,
            boolean isMasters,
            long requestedBytes,
            long capacityBytes,
            DiskSpace space,
            String storageClass,
            boolean isTerminating,
            boolean hasOwnRequest,
            boolean needsReplacement) {
        boolean isGrowing() {
            return capacityBytes < requestedBytes;
        }

        /// A replacement can wait for long, so a nearly full volume grows regardless.
        boolean mayGrow() {
            return !needsReplacement || isFilling();
        }

        boolean isFilling() {
            return space.usedPercent() >= FILLING_PERCENT;
        }

        /// Returns the size to expand a nearly full volume to, or 0 if no expansion is needed.
        ///
        /// The result is 1.5 times the file system's size. Basing it on the PVC's size would expand twice if
        /// the usage report is stale. A file system much larger than its PVC is shared, so expanding it would
        /// not help.
        long neededBytes() {
            long total = space.totalBytes();
            boolean isShared = total > capacityBytes + capacityBytes / 10;
            return isFilling() && !isShared ? Math.ceilDiv(total + total / 2, MIB) * MIB : 0;
        }
    }

    /// The decision to expand one PVC.
    ///
    /// @param size the new size, as a Kubernetes quantity
    public record Growth(String pvc, String size) {}

    public VolumePlan {
        volumes = List.copyOf(volumes);
        awaitingVolume = Set.copyOf(awaitingVolume);
    }

    /// Returns the next PVC expansion. Nearly full volumes go first, and among equals the master's goes last.
    public Optional<Growth> next() {
        long wanted = wantedBytes();
        List<Volume> staying = volumes.stream()
                .filter(volume -> !volume.isTerminating() && volume.mayGrow())
                .toList();
        if (staying.stream().anyMatch(Volume::isGrowing)) {
            return staying.stream()
                    .flatMap(volume -> lowered(volume, wanted).stream())
                    .findFirst();
        }
        String size = quantity(wanted);
        return staying.stream()
                .filter(volume -> volume.capacityBytes() < wanted)
                .min(Comparator.comparing((Volume volume) -> !volume.isFilling())
                        .thenComparing(Volume::isMasters))
                .map(volume -> new Growth(volume.pvc(), size));
    }

    /// Scales back a pending PVC expansion if the desired size has since been reduced. The new request stays above
    /// the current capacity, as Kubernetes requires.
    private static Optional<Growth> lowered(Volume volume, long wanted) {
        long lowest = Math.max(wanted, volume.capacityBytes() + MIB);
        return volume.hasOwnRequest() && lowest < volume.requestedBytes()
                ? Optional.of(new Growth(volume.pvc(), quantity(lowest)))
                : Optional.empty();
    }

    public static String quantity(long bytes) {
        return bytes % MIB == 0 ? bytes / MIB + "Mi" : String.valueOf(bytes);
    }

    private long wantedBytes() {
        long allowed =
                spec.autoGrow() == null ? 0 : PvcRequest.bytes(spec.autoGrow().maxSize());
        long needed = volumes.stream()
                .filter(Volume::mayGrow)
                .mapToLong(volume -> Math.max(volume.requestedBytes(), volume.neededBytes()))
                .max()
                .orElse(0);
        return Math.max(PvcRequest.bytes(spec.size()), Math.min(allowed, needed));
    }

    /// A volume problem to report. The message omits changing figures, so that it stays stable.
    public record Finding(Reason reason, String message) {}

    /// Returns the findings that are reported as Events, most urgent first.
    public List<Finding> warnings() {
        return Stream.of(adding(), terminating(), filling(), changing().or(this::mismatch))
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<Finding> adding() {
        return Optional.of(String.join(", ", new TreeSet<>(awaitingVolume)))
                .filter(names -> !names.isEmpty())
                .map(names -> new Finding(Reason.VOLUME_ADDING, "Waiting for a volume, one at a time: " + names));
    }

    private Optional<Finding> changing() {
        return pvcNames(Volume::needsReplacement)
                .map(names -> new Finding(Reason.VOLUME_CHANGING, "Waiting to be replaced, one at a time: " + names));
    }

    private Optional<Finding> terminating() {
        return pvcNames(Volume::isTerminating)
                .map(names -> new Finding(
                        Reason.VOLUME_DELETING,
                        "Being deleted: " + names
                                + ". Each PVC is removed when its pod terminates, and the data node returns on"
                                + " an empty volume. To keep the data, take a backup or set the PersistentVolume's"
                                + " reclaim policy to Retain. Then delete one pod at a time"));
    }

    private Optional<Finding> filling() {
        return pvcNames(Volume::isFilling)
                .map(names -> new Finding(Reason.DISK_FILLING, FILLING_PERCENT + " % full or more: " + names));
    }

    private Optional<Finding> growing() {
        long wanted = wantedBytes();
        return pvcNames(volume -> volume.mayGrow() && (volume.isGrowing() || volume.capacityBytes() < wanted))
                .map(names -> new Finding(Reason.VOLUME_RESIZING, "Waiting to be expanded, one at a time: " + names));
    }

    /// Reports PVCs of another StorageClass or a larger size that stay, because no edit of the spec asked to replace
    /// them.
    private Optional<Finding> mismatch() {
        String storageClass = spec.storageClassName();
        long wanted = wantedBytes();
        String message = Stream.of(
                        pvcNames(volume -> storageClass != null && !storageClass.equals(volume.storageClass()))
                                .map(names -> "spec.persistence.storageClassName is " + storageClass
                                        + ", but these have another class: " + names),
                        pvcNames(volume -> Math.min(volume.requestedBytes(), volume.capacityBytes()) > wanted)
                                .map(names ->
                                        "spec.persistence.size is " + spec.size() + ", but these are larger: " + names))
                .flatMap(Optional::stream)
                .collect(Collectors.joining("; "));
        return message.isEmpty()
                ? Optional.empty()
                : Optional.of(new Finding(
                        Reason.VOLUME_MISMATCH,
                        message + ". To replace them, set the field to their value, and then back"));
    }

    /// Builds the `StorageReady` condition. It stays true if a PVC only keeps another StorageClass or a larger size
    /// than the spec, since that endangers no data.
    public SetCondition condition(Instant now, long generation) {
        Optional<Finding> fault = adding().or(this::terminating)
                .or(this::filling)
                .or(this::growing)
                .or(this::changing);
        Optional<Finding> finding = fault.or(this::mismatch);
        return SetCondition.of(
                ConditionType.STORAGE_READY,
                fault.isEmpty(),
                finding.map(found -> found.reason().word()).orElse("VolumesHaveRoom"),
                finding.map(Finding::message).orElse("No volume is known to be nearly full or too small"),
                now,
                generation);
    }

    private Optional<String> pvcNames(Predicate<Volume> which) {
        List<String> names = volumes.stream().filter(which).map(Volume::pvc).toList();
        return names.isEmpty() ? Optional.empty() : Optional.of(String.join(", ", names));
    }
}
