package io.redisreplicaset.operator.resource;

import io.fabric8.kubernetes.api.model.Quantity;
import io.redisreplicaset.operator.api.ConditionStatus;
import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.PersistenceSpec;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.SetCondition;
import io.redisreplicaset.operator.topology.DiskSpace;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Which volume grows next, and whether all have room.
///
/// One grows at a time: some storage is slow or away while it grows. All grow to one size, since all hold the same.
public record VolumePlan(PersistenceSpec spec, List<Volume> volumes) {
    private static final int FILLING_PERCENT = 85;
    private static final long MIB = 1 << 20;

    /// @param requestedBytes what the claim asks for
    /// @param capacityBytes what the claim has got
    public record Volume(String claim, boolean isMasters, long requestedBytes, long capacityBytes, DiskSpace space) {
        boolean isGrowing() {
            return capacityBytes < requestedBytes;
        }

        boolean isFilling() {
            return space.usedPercent() >= FILLING_PERCENT;
        }

        /// Half as much again as the file system, and not as the claim: a report from before a growth then asks for no
        /// second one. A file system far larger than its claim is shared, and no larger claim makes room on it.
        long neededBytes() {
            long total = space.totalBytes();
            boolean isShared = total > capacityBytes + capacityBytes / 10;
            return isFilling() && !isShared ? Math.ceilDiv(total + total / 2, MIB) * MIB : 0;
        }
    }

    /// @param size a quantity
    public record Growth(String claim, String size) {}

    public VolumePlan {
        volumes = List.copyOf(volumes);
    }

    /// 0 for none.
    public static long bytes(@Nullable Quantity size) {
        return size == null ? 0 : size.getNumericalAmount().longValue();
    }

    /// A volume that is filling goes first, and among equals the master's goes last.
    public Optional<Growth> next() {
        if (volumes.stream().anyMatch(Volume::isGrowing)) {
            return Optional.empty();
        }
        long wanted = wantedBytes();
        String size = wanted % MIB == 0 ? wanted / MIB + "Mi" : String.valueOf(wanted);
        return volumes.stream()
                .filter(volume -> volume.capacityBytes() < wanted)
                .min(Comparator.comparing((Volume volume) -> !volume.isFilling())
                        .thenComparing(Volume::isMasters))
                .map(volume -> new Growth(volume.claim(), size));
    }

    private long wantedBytes() {
        long allowed = spec.autoGrow() == null ? 0 : bytes(spec.autoGrow().maxSize());
        long needed = volumes.stream()
                .mapToLong(volume -> Math.max(volume.requestedBytes(), volume.neededBytes()))
                .max()
                .orElse(0);
        return Math.max(bytes(spec.size()), Math.min(allowed, needed));
    }

    /// Names the volumes that are nearly full, without figures that move.
    public Optional<String> warning() {
        return claims(Volume::isFilling).map(names -> FILLING_PERCENT + " % full or more: " + names);
    }

    public SetCondition condition(Instant now, long generation) {
        long wanted = wantedBytes();
        Optional<String> fault = warning()
                .or(() -> claims(volume -> volume.isGrowing() || volume.capacityBytes() < wanted)
                        .map(names -> "Yet to grow, one at a time: " + names));
        Reason reason = warning().isPresent() ? Reason.DISK_FILLING : Reason.VOLUME_RESIZING;
        return new SetCondition(
                ConditionType.STORAGE_READY,
                ConditionStatus.of(fault.isEmpty()),
                fault.isEmpty() ? "VolumesHaveRoom" : reason.word(),
                fault.orElse("No volume is known to be nearly full or too small"),
                now,
                generation);
    }

    private Optional<String> claims(Predicate<Volume> which) {
        List<String> names = volumes.stream().filter(which).map(Volume::claim).toList();
        return names.isEmpty() ? Optional.empty() : Optional.of(String.join(", ", names));
    }
}
