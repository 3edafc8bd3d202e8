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

/// The status of a replica set. The operator writes it only when it has changed.
///
/// Failover depends on the fields from `epoch` to `lastDataLoss`, and on `updatingTo`, `durability`, `permitLimit` and
/// `unreplicatedWrites`. Every update of those checks the resourceVersion. The other fields are informational.
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record RedisReplicaSetStatus(
        @JsonPropertyDescription("The metadata.generation that this status is based on.")
        long observedGeneration,

        @JsonPropertyDescription("Summary of the set's state. If several phases apply, the most urgent one.")
        @JsonFormat(with = READ_UNKNOWN_ENUM_VALUES_AS_NULL)
        @Nullable
        Phase phase,

        @JsonPropertyDescription("One sentence that explains the phase.") @Size(max = MAX_PHASE_REASON_CHARS) @Nullable
        String phaseReason,

        @JsonPropertyDescription("Number of data nodes that exist.") @StatusReplicas
        int replicas,

        @JsonPropertyDescription("Number of data nodes that are ready.")
        int readyReplicas,

        @JsonPropertyDescription("Label selector of the pods, for the scale subresource.")
        @Size(max = 512)
        @LabelSelector
        @Nullable
        String selector,

        @JsonPropertyDescription("The highest epoch reserved so far. Each change of master or voters uses a new epoch.")
        long epoch,

        @JsonPropertyDescription("The highest epoch for which a target was chosen: no later one has had a master.")
        long targetedEpoch,

        @JsonPropertyDescription("The epoch at which the set's data began; 0 while there was never a master.")
        long rootEpoch,

        @JsonPropertyDescription("Name of the node that is master.") @Size(max = 63) @Nullable
        String master,

        @JsonPropertyDescription("ID of the master's disk.") @Size(max = 40) @Nullable
        String masterNodeId,

        @JsonPropertyDescription("The epoch in which the master was promoted.")
        long masterEpoch,

        @JsonPropertyDescription("When the master was promoted.") @JsonFormat(shape = JsonFormat.Shape.STRING) @Nullable
        Instant masterSince,

        @JsonPropertyDescription("The data nodes that vote in elections and count towards the write quorum.") @Nullable
        VoterGroupStatus voters,

        @JsonPropertyDescription("New voters that are not yet known to be committed. Until they are, an election "
                + "needs a quorum of both the old and the new voters.")
        @Nullable
        VoterGroupStatus unfinishedVoters,

        @JsonPropertyDescription("The change of master, or of voters, that is under way.") @Nullable
        FailoverStatus failover,

        @JsonPropertyDescription("The last change of master that was completed.") @Nullable
        LastFailoverStatus lastFailover,

        @JsonPropertyDescription("Number of failovers and switchovers, even to the same master.")
        int failovers,

        @JsonPropertyDescription("The last time that the set continued after losing data, for example by "
                + "allow-data-loss or because a cache lost all its disks.")
        @Nullable
        LastDataLossStatus lastDataLoss,

        @JsonPropertyDescription("The image that the set runs, also used for re-created pods. The default image of"
                + " a newer operator replaces it by a rolling update.")
        @Size(max = Bounds.IMAGE_CHARS)
        @Nullable
        String image,

        @JsonPropertyDescription("Revision of the spec that the pods should have.") @Size(max = 63) @Nullable
        String revision,

        @JsonPropertyDescription("Target revision of the rolling update in progress.") @Size(max = 63) @Nullable
        String updatingTo,

        @JsonPropertyDescription("Number of pods that have the revision.")
        int updatedReplicas,

        @JsonPropertyDescription(
                "The mode that the master runs, or that the last master ran. Elections follow it. A change of"
                        + " spec.durability is in force when the master's pod has been replaced as well.")
        @JsonFormat(with = READ_UNKNOWN_ENUM_VALUES_AS_NULL)
        @Nullable
        Durability durability,

        @JsonPropertyDescription("TLS mode and certificate of the data nodes, if they have one.") @Nullable
        TlsStatus tls,

        @JsonPropertyDescription("State of replication from spec.source, or of a cut-over to another set.") @Nullable
        SourceStatus source,

        @JsonPropertyDescription("The data nodes, by name.") @Size(max = MAX_NODES)
        List<DataNodeStatus> nodes,

        @JsonPropertyDescription("The conditions of the set.") @Size(max = MAX_CONDITIONS)
        List<SetCondition> conditions,

        @JsonPropertyDescription("The requests that the pods get by default, chosen when a set is created:"
                + " CPU and memory while spec.resources is empty, and ephemeral-storage without persistence.")
        @Nullable
        ResourcesSpec defaultResources,

        @JsonPropertyDescription("The last valid spec. The operator continues with it while the spec is invalid.")
        @Nullable
        AcceptedSpecStatus acceptedSpec,

        @JsonPropertyDescription("With failover.selfElection: while this equals targetedEpoch, the data nodes may"
                + " elect a master in any epoch below it.")
        @Nullable
        Long permitLimit,

        @JsonPropertyDescription("What can be restored from the archive of spec.backup.archive.") @Nullable
        ArchiveStatus archive,

        @JsonPropertyDescription("The time of the data that was restored from spec.bootstrap.fromArchive.")
        @JsonFormat(shape = JsonFormat.Shape.STRING)
        @Nullable
        Instant restoredTo,

        @JsonPropertyDescription("Acknowledged writes that a write quorum of the voters may lack, until the master has"
                + " replicated them: after an accepted data loss, or during a change of durability.")
        @Nullable
        UnreplicatedWritesStatus unreplicatedWrites,

        @JsonPropertyDescription("The last check that the replicas have the master's data.") @Nullable
        VerificationStatus verification,

        @JsonPropertyDescription("The last restore, import or cut-over that gave the set its data.") @Nullable
        OriginStatus origin,

        @JsonPropertyDescription("ID of the set's last cut-over, so that a data node that restarts with that record"
                + " completes no later request.")
        @Size(max = MAX_CUTOVER_ID_CHARS)
        @Nullable
        String lastCutoverId,

        @JsonPropertyDescription("The tests of spec.backup.restoreTest.") @Nullable
        RestoreTestStatus restoreTest)
        implements SetStatus {

    /// The limit of `status.nodes`: twice the maximum replica count, because nodes being removed are listed too.
    static final int MAX_NODES = 2 * Bounds.MAX_REPLICAS;

    static final int MAX_CONDITIONS = 32;
    static final int MAX_CUTOVER_ID_CHARS = 40;
    public static final int MAX_PHASE_REASON_CHARS = 1_024;

    public RedisReplicaSetStatus {
        phaseReason = phaseReason == null ? null : MessageText.abbreviate(phaseReason, MAX_PHASE_REASON_CHARS);
        nodes = Absent.orEmpty(nodes);
        conditions = Absent.orEmpty(conditions).stream()
                .filter(RedisReplicaSetStatus::typeIsKnown)
                .toList();
    }

    /// Convenience constructor for a status without `defaultResources` and `acceptedSpec`.
    public RedisReplicaSetStatus(
            long observedGeneration,
            @Nullable Phase phase,
            @Nullable String phaseReason,
            int replicas,
            int readyReplicas,
            @Nullable String selector,
            long epoch,
            long targetedEpoch,
            long rootEpoch,
            @Nullable String master,
            @Nullable String masterNodeId,
            long masterEpoch,
            @Nullable Instant masterSince,
            @Nullable VoterGroupStatus voters,
            @Nullable VoterGroupStatus unfinishedVoters,
            @Nullable FailoverStatus failover,
            @Nullable LastFailoverStatus lastFailover,
            int failovers,
            @Nullable LastDataLossStatus lastDataLoss,
            @Nullable String image,
            @Nullable String revision,
            @Nullable String updatingTo,
            int updatedReplicas,
            @Nullable Durability durability,
            @Nullable TlsStatus tls,
            @Nullable SourceStatus source,
            List<DataNodeStatus> nodes,
            List<SetCondition> conditions) {
        this(
                observedGeneration,
                phase,
                phaseReason,
                replicas,
                readyReplicas,
                selector,
                epoch,
                targetedEpoch,
                rootEpoch,
                master,
                masterNodeId,
                masterEpoch,
                masterSince,
                voters,
                unfinishedVoters,
                failover,
                lastFailover,
                failovers,
                lastDataLoss,
                image,
                revision,
                updatingTo,
                updatedReplicas,
                durability,
                tls,
                source,
                nodes,
                conditions,
                null,
                null);
    }

    /// Convenience constructor for a status without `permitLimit`, `archive` and `restoredTo`.
    public RedisReplicaSetStatus(
            long observedGeneration,
            @Nullable Phase phase,
            @Nullable String phaseReason,
            int replicas,
            int readyReplicas,
            @Nullable String selector,
            long epoch,
            long targetedEpoch,
            long rootEpoch,
            @Nullable String master,
            @Nullable String masterNodeId,
            long masterEpoch,
            @Nullable Instant masterSince,
            @Nullable VoterGroupStatus voters,
            @Nullable VoterGroupStatus unfinishedVoters,
            @Nullable FailoverStatus failover,
            @Nullable LastFailoverStatus lastFailover,
            int failovers,
            @Nullable LastDataLossStatus lastDataLoss,
            @Nullable String image,
            @Nullable String revision,
            @Nullable String updatingTo,
            int updatedReplicas,
            @Nullable Durability durability,
            @Nullable TlsStatus tls,
            @Nullable SourceStatus source,
            List<DataNodeStatus> nodes,
            List<SetCondition> conditions,
            @Nullable ResourcesSpec defaultResources,
            @Nullable AcceptedSpecStatus acceptedSpec) {
        this(
                observedGeneration,
                phase,
                phaseReason,
                replicas,
                readyReplicas,
                selector,
                epoch,
                targetedEpoch,
                rootEpoch,
                master,
                masterNodeId,
                masterEpoch,
                masterSince,
                voters,
                unfinishedVoters,
                failover,
                lastFailover,
                failovers,
                lastDataLoss,
                image,
                revision,
                updatingTo,
                updatedReplicas,
                durability,
                tls,
                source,
                nodes,
                conditions,
                defaultResources,
                acceptedSpec,
                null,
                null,
                null);
    }

    /// Convenience constructor for a status without `unreplicatedWrites` and `verification`.
    public RedisReplicaSetStatus(
            long observedGeneration,
            @Nullable Phase phase,
            @Nullable String phaseReason,
            int replicas,
            int readyReplicas,
            @Nullable String selector,
            long epoch,
            long targetedEpoch,
            long rootEpoch,
            @Nullable String master,
            @Nullable String masterNodeId,
            long masterEpoch,
            @Nullable Instant masterSince,
            @Nullable VoterGroupStatus voters,
            @Nullable VoterGroupStatus unfinishedVoters,
            @Nullable FailoverStatus failover,
            @Nullable LastFailoverStatus lastFailover,
            int failovers,
            @Nullable LastDataLossStatus lastDataLoss,
            @Nullable String image,
            @Nullable String revision,
            @Nullable String updatingTo,
            int updatedReplicas,
            @Nullable Durability durability,
            @Nullable TlsStatus tls,
            @Nullable SourceStatus source,
            List<DataNodeStatus> nodes,
            List<SetCondition> conditions,
            @Nullable ResourcesSpec defaultResources,
            @Nullable AcceptedSpecStatus acceptedSpec,
            @Nullable Long permitLimit,
            @Nullable ArchiveStatus archive,
            @Nullable Instant restoredTo) {
        this(
                observedGeneration,
                phase,
                phaseReason,
                replicas,
                readyReplicas,
                selector,
                epoch,
                targetedEpoch,
                rootEpoch,
                master,
                masterNodeId,
                masterEpoch,
                masterSince,
                voters,
                unfinishedVoters,
                failover,
                lastFailover,
                failovers,
                lastDataLoss,
                image,
                revision,
                updatingTo,
                updatedReplicas,
                durability,
                tls,
                source,
                nodes,
                conditions,
                defaultResources,
                acceptedSpec,
                permitLimit,
                archive,
                restoredTo,
                null,
                null);
    }

    /// Convenience constructor for a status without `origin` and `lastCutoverId`.
    public RedisReplicaSetStatus(
            long observedGeneration,
            @Nullable Phase phase,
            @Nullable String phaseReason,
            int replicas,
            int readyReplicas,
            @Nullable String selector,
            long epoch,
            long targetedEpoch,
            long rootEpoch,
            @Nullable String master,
            @Nullable String masterNodeId,
            long masterEpoch,
            @Nullable Instant masterSince,
            @Nullable VoterGroupStatus voters,
            @Nullable VoterGroupStatus unfinishedVoters,
            @Nullable FailoverStatus failover,
            @Nullable LastFailoverStatus lastFailover,
            int failovers,
            @Nullable LastDataLossStatus lastDataLoss,
            @Nullable String image,
            @Nullable String revision,
            @Nullable String updatingTo,
            int updatedReplicas,
            @Nullable Durability durability,
            @Nullable TlsStatus tls,
            @Nullable SourceStatus source,
            List<DataNodeStatus> nodes,
            List<SetCondition> conditions,
            @Nullable ResourcesSpec defaultResources,
            @Nullable AcceptedSpecStatus acceptedSpec,
            @Nullable Long permitLimit,
            @Nullable ArchiveStatus archive,
            @Nullable Instant restoredTo,
            @Nullable UnreplicatedWritesStatus unreplicatedWrites,
            @Nullable VerificationStatus verification) {
        this(
                observedGeneration,
                phase,
                phaseReason,
                replicas,
                readyReplicas,
                selector,
                epoch,
                targetedEpoch,
                rootEpoch,
                master,
                masterNodeId,
                masterEpoch,
                masterSince,
                voters,
                unfinishedVoters,
                failover,
                lastFailover,
                failovers,
                lastDataLoss,
                image,
                revision,
                updatingTo,
                updatedReplicas,
                durability,
                tls,
                source,
                nodes,
                conditions,
                defaultResources,
                acceptedSpec,
                permitLimit,
                archive,
                restoredTo,
                unreplicatedWrites,
                verification,
                null,
                null);
    }

    /// Convenience constructor for a status without `restoreTest`.
    public RedisReplicaSetStatus(
            long observedGeneration,
            @Nullable Phase phase,
            @Nullable String phaseReason,
            int replicas,
            int readyReplicas,
            @Nullable String selector,
            long epoch,
            long targetedEpoch,
            long rootEpoch,
            @Nullable String master,
            @Nullable String masterNodeId,
            long masterEpoch,
            @Nullable Instant masterSince,
            @Nullable VoterGroupStatus voters,
            @Nullable VoterGroupStatus unfinishedVoters,
            @Nullable FailoverStatus failover,
            @Nullable LastFailoverStatus lastFailover,
            int failovers,
            @Nullable LastDataLossStatus lastDataLoss,
            @Nullable String image,
            @Nullable String revision,
            @Nullable String updatingTo,
            int updatedReplicas,
            @Nullable Durability durability,
            @Nullable TlsStatus tls,
            @Nullable SourceStatus source,
            List<DataNodeStatus> nodes,
            List<SetCondition> conditions,
            @Nullable ResourcesSpec defaultResources,
            @Nullable AcceptedSpecStatus acceptedSpec,
            @Nullable Long permitLimit,
            @Nullable ArchiveStatus archive,
            @Nullable Instant restoredTo,
            @Nullable UnreplicatedWritesStatus unreplicatedWrites,
            @Nullable VerificationStatus verification,
            @Nullable OriginStatus origin,
            @Nullable String lastCutoverId) {
        this(
                observedGeneration,
                phase,
                phaseReason,
                replicas,
                readyReplicas,
                selector,
                epoch,
                targetedEpoch,
                rootEpoch,
                master,
                masterNodeId,
                masterEpoch,
                masterSince,
                voters,
                unfinishedVoters,
                failover,
                lastFailover,
                failovers,
                lastDataLoss,
                image,
                revision,
                updatingTo,
                updatedReplicas,
                durability,
                tls,
                source,
                nodes,
                conditions,
                defaultResources,
                acceptedSpec,
                permitLimit,
                archive,
                restoredTo,
                unreplicatedWrites,
                verification,
                origin,
                lastCutoverId,
                null);
    }

    /// The status of a replica set that has not been reconciled yet.
    public static RedisReplicaSetStatus empty() {
        return new StatusBuilder().build();
    }

    public StatusBuilder toBuilder() {
        return new StatusBuilder(this);
    }

    /// A condition type from a newer release deserializes as null. This release ignores such conditions.
    static boolean typeIsKnown(@Nullable SetCondition condition) {
        ConditionType type = condition == null ? null : condition.type();
        return type != null;
    }
}
