package io.redisreplicaset.operator.api;

import static com.fasterxml.jackson.annotation.JsonFormat.Feature.READ_UNKNOWN_ENUM_VALUES_AS_NULL;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.model.annotation.LabelSelector;
import io.fabric8.kubernetes.model.annotation.StatusReplicas;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The status of a sharded set. Every update checks the resourceVersion, because slot assignment depends on `term`.
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record RedisShardedSetStatus(
        @JsonPropertyDescription("The metadata.generation that this status is based on.")
        long observedGeneration,

        @JsonPropertyDescription("Summary of the set's state. If several phases apply, the most urgent one.")
        @JsonFormat(with = READ_UNKNOWN_ENUM_VALUES_AS_NULL)
        @Nullable
        Phase phase,

        @JsonPropertyDescription("One sentence that explains the phase.")
        @Size(max = RedisReplicaSetStatus.MAX_PHASE_REASON_CHARS)
        String phaseReason,

        @JsonPropertyDescription("Number of shards that exist.") @StatusReplicas
        int shardCount,

        @JsonPropertyDescription("Number of shards that are ready.")
        int readyShards,

        @JsonPropertyDescription("Label selector of the masters' pods, for the scale subresource.")
        @Size(max = 512)
        @LabelSelector
        @Nullable
        String selector,

        @JsonPropertyDescription("The highest term reserved so far. Each round of slot assignment uses a new term.")
        long term,

        @JsonPropertyDescription("The operator's record of the slots' owners and of an open round. Do not edit it.")
        @Size(max = MAX_SLOT_STATE_CHARS)
        String slotState,

        @JsonPropertyDescription("Number of hash slots, out of 16384, that a master serves.")
        int servedSlots,

        @JsonPropertyDescription("Number of hash slots that must still migrate.")
        int slotsToMove,

        @JsonPropertyDescription("The shards, by index.") @Size(max = Bounds.MAX_SHARDS)
        List<ShardStatus> shards,

        @JsonPropertyDescription("The slot migrations in progress.") @Size(max = Bounds.MAX_SHARDS)
        List<MigrationStatus> migrations,

        @JsonPropertyDescription("The import from spec.source.") @Nullable
        ClusterSourceStatus source,

        @JsonPropertyDescription("The conditions of the set.") @Size(max = RedisReplicaSetStatus.MAX_CONDITIONS)
        List<SetCondition> conditions,

        @JsonPropertyDescription("The last time that a shard with slots continued after losing data.") @Nullable
        LastDataLossStatus lastDataLoss,

        @JsonPropertyDescription("The default of spec.spreadMasters. Absent if the set is older than that field.")
        @JsonInclude(JsonInclude.Include.NON_DEFAULT)
        boolean spreadsMastersByDefault,

        @JsonPropertyDescription("The addresses for clients outside the Kubernetes cluster.") @Nullable
        ExternalStatus external,

        @JsonPropertyDescription("The operator's record of the requests in metadata.annotations. Do not edit it.")
        @Nullable
        AnnotationsStatus annotations,

        @JsonPropertyDescription("What can be restored from the archive of spec.backup.archive.") @Nullable
        ArchiveStatus archive,

        @JsonPropertyDescription("The time of the data that was restored from spec.bootstrap.fromArchive.")
        @JsonFormat(shape = JsonFormat.Shape.STRING)
        @Nullable
        Instant restoredTo,

        @JsonPropertyDescription("The last restore, import or cut-over that gave the set its data.") @Nullable
        OriginStatus origin,

        @JsonPropertyDescription("The tests of spec.backup.restoreTest.") @Nullable
        RestoreTestStatus restoreTest)
        implements SetStatus {

    /// Enough for a separate entry for every slot.
    static final int MAX_SLOT_STATE_CHARS = 1 << 20;

    /// The status of a sharded set that has not been reconciled yet.
    public static final RedisShardedSetStatus EMPTY =
            new RedisShardedSetStatus(0, null, "", 0, 0, null, 0, "", 0, 0, List.of(), List.of(), null, List.of());

    public RedisShardedSetStatus {
        phaseReason = MessageText.abbreviate(phaseReason, RedisReplicaSetStatus.MAX_PHASE_REASON_CHARS);
        slotState = Absent.orEmpty(slotState, MAX_SLOT_STATE_CHARS);
        shards = Absent.orEmpty(shards);
        migrations = Absent.orEmpty(migrations);
        conditions = Absent.orEmpty(conditions).stream()
                .filter(RedisReplicaSetStatus::typeIsKnown)
                .toList();
    }

    /// Creates a status without the fields that follow `conditions`.
    public RedisShardedSetStatus(
            long observedGeneration,
            @Nullable Phase phase,
            String phaseReason,
            int shardCount,
            int readyShards,
            @Nullable String selector,
            long term,
            String slotState,
            int servedSlots,
            int slotsToMove,
            List<ShardStatus> shards,
            List<MigrationStatus> migrations,
            @Nullable ClusterSourceStatus source,
            List<SetCondition> conditions) {
        this(
                observedGeneration,
                phase,
                phaseReason,
                shardCount,
                readyShards,
                selector,
                term,
                slotState,
                servedSlots,
                slotsToMove,
                shards,
                migrations,
                source,
                conditions,
                null,
                false,
                null,
                null,
                null,
                null);
    }

    /// Creates a status without `origin`.
    public RedisShardedSetStatus(
            long observedGeneration,
            @Nullable Phase phase,
            String phaseReason,
            int shardCount,
            int readyShards,
            @Nullable String selector,
            long term,
            String slotState,
            int servedSlots,
            int slotsToMove,
            List<ShardStatus> shards,
            List<MigrationStatus> migrations,
            @Nullable ClusterSourceStatus source,
            List<SetCondition> conditions,
            @Nullable LastDataLossStatus lastDataLoss,
            boolean spreadsMastersByDefault,
            @Nullable ExternalStatus external,
            @Nullable AnnotationsStatus annotations,
            @Nullable ArchiveStatus archive,
            @Nullable Instant restoredTo) {
        this(
                observedGeneration,
                phase,
                phaseReason,
                shardCount,
                readyShards,
                selector,
                term,
                slotState,
                servedSlots,
                slotsToMove,
                shards,
                migrations,
                source,
                conditions,
                lastDataLoss,
                spreadsMastersByDefault,
                external,
                annotations,
                archive,
                restoredTo,
                null);
    }

    /// Creates a status without `restoreTest`.
    public RedisShardedSetStatus(
            long observedGeneration,
            @Nullable Phase phase,
            String phaseReason,
            int shardCount,
            int readyShards,
            @Nullable String selector,
            long term,
            String slotState,
            int servedSlots,
            int slotsToMove,
            List<ShardStatus> shards,
            List<MigrationStatus> migrations,
            @Nullable ClusterSourceStatus source,
            List<SetCondition> conditions,
            @Nullable LastDataLossStatus lastDataLoss,
            boolean spreadsMastersByDefault,
            @Nullable ExternalStatus external,
            @Nullable AnnotationsStatus annotations,
            @Nullable ArchiveStatus archive,
            @Nullable Instant restoredTo,
            @Nullable OriginStatus origin) {
        this(
                observedGeneration,
                phase,
                phaseReason,
                shardCount,
                readyShards,
                selector,
                term,
                slotState,
                servedSlots,
                slotsToMove,
                shards,
                migrations,
                source,
                conditions,
                lastDataLoss,
                spreadsMastersByDefault,
                external,
                annotations,
                archive,
                restoredTo,
                origin,
                null);
    }

    /// Returns a copy with another phase and other conditions.
    public RedisShardedSetStatus withSummary(long generation, Phase next, String reason, List<SetCondition> latest) {
        return new RedisShardedSetStatus(
                generation,
                next,
                reason,
                shardCount,
                readyShards,
                selector,
                term,
                slotState,
                servedSlots,
                slotsToMove,
                shards,
                migrations,
                source,
                latest,
                lastDataLoss,
                spreadsMastersByDefault,
                external,
                annotations,
                archive,
                restoredTo,
                origin,
                restoreTest);
    }

    public RedisShardedSetStatus withExternal(@Nullable ExternalStatus latest) {
        return new RedisShardedSetStatus(
                observedGeneration,
                phase,
                phaseReason,
                shardCount,
                readyShards,
                selector,
                term,
                slotState,
                servedSlots,
                slotsToMove,
                shards,
                migrations,
                source,
                conditions,
                lastDataLoss,
                spreadsMastersByDefault,
                latest,
                annotations,
                archive,
                restoredTo,
                origin,
                restoreTest);
    }

    public RedisShardedSetStatus withRestoreTest(@Nullable RestoreTestStatus latest) {
        return new RedisShardedSetStatus(
                observedGeneration,
                phase,
                phaseReason,
                shardCount,
                readyShards,
                selector,
                term,
                slotState,
                servedSlots,
                slotsToMove,
                shards,
                migrations,
                source,
                conditions,
                lastDataLoss,
                spreadsMastersByDefault,
                external,
                annotations,
                archive,
                restoredTo,
                origin,
                latest);
    }
}
