package io.redisreplicaset.operator.api;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A builder for the status record, which has too many components to set by position.
public final class StatusBuilder {
    private long observedGeneration;
    private @Nullable Phase phase;
    private @Nullable String phaseReason;
    private int replicas;
    private int readyReplicas;
    private @Nullable String selector;
    private long epoch;
    private long targetedEpoch;
    private long rootEpoch;
    private @Nullable String master;
    private @Nullable String masterNodeId;
    private long masterEpoch;
    private @Nullable Instant masterSince;
    private @Nullable VoterGroupStatus voters;
    private @Nullable VoterGroupStatus unfinishedVoters;
    private @Nullable FailoverStatus failover;
    private @Nullable LastFailoverStatus lastFailover;
    private int failovers;
    private @Nullable LastDataLossStatus lastDataLoss;
    private @Nullable String image;
    private @Nullable String revision;
    private @Nullable String updatingTo;
    private @Nullable Durability durability;
    private @Nullable TlsStatus tls;
    private @Nullable SourceStatus source;
    private @Nullable ResourcesSpec defaultResources;
    private @Nullable AcceptedSpecStatus acceptedSpec;
    private @Nullable Long permitLimit;
    private @Nullable UnreplicatedWritesStatus unreplicatedWrites;
    private @Nullable ArchiveStatus archive;
    private @Nullable Instant restoredTo;
    private @Nullable OriginStatus origin;
    private @Nullable String lastCutoverId;
    private @Nullable RestoreTestStatus restoreTest;
    private @Nullable VerificationStatus verification;
    private int updatedReplicas;
    private List<DataNodeStatus> nodes = List.of();
    private List<SetCondition> conditions = List.of();

    StatusBuilder() {}

    StatusBuilder(RedisReplicaSetStatus from) {
        observedGeneration = from.observedGeneration();
        phase = from.phase();
        phaseReason = from.phaseReason();
        replicas = from.replicas();
        readyReplicas = from.readyReplicas();
        selector = from.selector();
        epoch = from.epoch();
        targetedEpoch = from.targetedEpoch();
        rootEpoch = from.rootEpoch();
        master = from.master();
        masterNodeId = from.masterNodeId();
        masterEpoch = from.masterEpoch();
        masterSince = from.masterSince();
        voters = from.voters();
        unfinishedVoters = from.unfinishedVoters();
        failover = from.failover();
        lastFailover = from.lastFailover();
        failovers = from.failovers();
        lastDataLoss = from.lastDataLoss();
        image = from.image();
        revision = from.revision();
        updatingTo = from.updatingTo();
        durability = from.durability();
        tls = from.tls();
        source = from.source();
        defaultResources = from.defaultResources();
        acceptedSpec = from.acceptedSpec();
        permitLimit = from.permitLimit();
        unreplicatedWrites = from.unreplicatedWrites();
        archive = from.archive();
        restoredTo = from.restoredTo();
        origin = from.origin();
        lastCutoverId = from.lastCutoverId();
        restoreTest = from.restoreTest();
        verification = from.verification();
        updatedReplicas = from.updatedReplicas();
        nodes = from.nodes();
        conditions = from.conditions();
    }

    public StatusBuilder observedGeneration(long value) {
        observedGeneration = value;
        return this;
    }

    public StatusBuilder phase(@Nullable Phase value) {
        phase = value;
        return this;
    }

    public StatusBuilder phaseReason(@Nullable String value) {
        phaseReason = value;
        return this;
    }

    public StatusBuilder replicas(int value) {
        replicas = value;
        return this;
    }

    public StatusBuilder readyReplicas(int value) {
        readyReplicas = value;
        return this;
    }

    public StatusBuilder selector(@Nullable String value) {
        selector = value;
        return this;
    }

    public StatusBuilder epoch(long value) {
        epoch = value;
        return this;
    }

    public StatusBuilder archive(@Nullable ArchiveStatus value) {
        archive = value;
        return this;
    }

    public StatusBuilder restoreTest(@Nullable RestoreTestStatus value) {
        restoreTest = value;
        return this;
    }

    public StatusBuilder origin(@Nullable OriginStatus value) {
        origin = value;
        return this;
    }

    public StatusBuilder lastCutoverId(@Nullable String value) {
        lastCutoverId = value;
        return this;
    }

    public StatusBuilder restoredTo(@Nullable Instant value) {
        restoredTo = value;
        return this;
    }

    public StatusBuilder unreplicatedWrites(@Nullable UnreplicatedWritesStatus value) {
        unreplicatedWrites = value;
        return this;
    }

    public StatusBuilder verification(@Nullable VerificationStatus value) {
        verification = value;
        return this;
    }

    public StatusBuilder permitLimit(@Nullable Long value) {
        permitLimit = value;
        return this;
    }

    public StatusBuilder targetedEpoch(long value) {
        targetedEpoch = value;
        return this;
    }

    public StatusBuilder rootEpoch(long value) {
        rootEpoch = value;
        return this;
    }

    public StatusBuilder master(@Nullable String value) {
        master = value;
        return this;
    }

    public StatusBuilder masterNodeId(@Nullable String value) {
        masterNodeId = value;
        return this;
    }

    public StatusBuilder masterEpoch(long value) {
        masterEpoch = value;
        return this;
    }

    public StatusBuilder masterSince(@Nullable Instant value) {
        masterSince = value;
        return this;
    }

    public StatusBuilder voters(@Nullable VoterGroupStatus value) {
        voters = value;
        return this;
    }

    public StatusBuilder unfinishedVoters(@Nullable VoterGroupStatus value) {
        unfinishedVoters = value;
        return this;
    }

    public StatusBuilder failover(@Nullable FailoverStatus value) {
        failover = value;
        return this;
    }

    public StatusBuilder lastFailover(@Nullable LastFailoverStatus value) {
        lastFailover = value;
        return this;
    }

    public StatusBuilder failovers(int value) {
        failovers = value;
        return this;
    }

    public StatusBuilder lastDataLoss(@Nullable LastDataLossStatus value) {
        lastDataLoss = value;
        return this;
    }

    public StatusBuilder image(@Nullable String value) {
        image = value;
        return this;
    }

    public StatusBuilder revision(@Nullable String value) {
        revision = value;
        return this;
    }

    public StatusBuilder durability(@Nullable Durability value) {
        durability = value;
        return this;
    }

    public StatusBuilder defaultResources(@Nullable ResourcesSpec value) {
        defaultResources = value;
        return this;
    }

    public StatusBuilder acceptedSpec(@Nullable AcceptedSpecStatus value) {
        acceptedSpec = value;
        return this;
    }

    public StatusBuilder source(@Nullable SourceStatus value) {
        source = value;
        return this;
    }

    public StatusBuilder tls(@Nullable TlsStatus value) {
        tls = value;
        return this;
    }

    public StatusBuilder updatingTo(@Nullable String value) {
        updatingTo = value;
        return this;
    }

    public StatusBuilder updatedReplicas(int value) {
        updatedReplicas = value;
        return this;
    }

    public StatusBuilder nodes(List<DataNodeStatus> value) {
        nodes = value;
        return this;
    }

    public StatusBuilder conditions(List<SetCondition> value) {
        conditions = value;
        return this;
    }

    /// Adds the condition, replacing any existing one of the same type.
    public StatusBuilder condition(SetCondition value) {
        conditions = value.replacedIn(conditions);
        return this;
    }

    public StatusBuilder withoutCondition(ConditionType type) {
        conditions = conditions.stream().filter(each -> each.type() != type).toList();
        return this;
    }

    public RedisReplicaSetStatus build() {
        return new RedisReplicaSetStatus(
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
                restoreTest);
    }
}
