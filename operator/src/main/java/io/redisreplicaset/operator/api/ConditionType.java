package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Optional;

/// The condition types in `status.conditions`.
public enum ConditionType {
    /// The spec is valid. While false, the operator does not apply it.
    @JsonProperty("Accepted")
    ACCEPTED("Accepted"),

    /// The requested number of data nodes is ready, and the Service routes to the master.
    @JsonProperty("Ready")
    READY("Ready"),

    /// A master exists and accepts writes, and the Service routes to it.
    @JsonProperty("MasterAvailable")
    MASTER_AVAILABLE("MasterAvailable"),

    /// Every replica replicates from its intended upstream, and its link is up.
    @JsonProperty("ReplicationHealthy")
    REPLICATION_HEALTHY("ReplicationHealthy"),

    /// Enough voting data nodes are reachable to elect a master and, with `Quorum` or `QuorumFsync` durability, to
    /// acknowledge a write.
    @JsonProperty("QuorumMet")
    QUORUM_MET("QuorumMet"),

    /// The replica set would still accept writes after losing any one Kubernetes node or zone. Absent in local mode.
    @JsonProperty("FaultTolerant")
    FAULT_TOLERANT("FaultTolerant"),

    /// Every pod requests CPU and memory. Absent in local mode.
    @JsonProperty("ResourcesRequested")
    RESOURCES_REQUESTED("ResourcesRequested"),

    /// The master has memory for more data, or can evict keys. Absent if its release does not report this.
    @JsonProperty("MemoryAvailable")
    MEMORY_AVAILABLE("MemoryAvailable"),

    /// The configured `maxmemory` fits in the master's memory limit. Absent if its release does not report this.
    @JsonProperty("MaxMemoryFits")
    MAX_MEMORY_FITS("MaxMemoryFits"),

    /// The CPU limit rarely throttles any data node. Absent without a limit.
    @JsonProperty("CpuLimitFits")
    CPU_LIMIT_FITS("CpuLimitFits"),

    /// The data nodes have the desired configuration, users and passwords.
    @JsonProperty("ConfigApplied")
    CONFIG_APPLIED("ConfigApplied"),

    /// Every volume has free space and the desired size. Present only for replica sets with PVCs.
    @JsonProperty("StorageReady")
    STORAGE_READY("StorageReady"),

    /// The last backup succeeded, and the next is not overdue. Present only with `spec.backup`.
    @JsonProperty("BackedUp")
    BACKED_UP("BackedUp"),

    /// The continuous archive is up to date. Present only with `spec.backup.archive`.
    @JsonProperty("Archiving")
    ARCHIVING("Archiving"),

    /// A restore test has passed, none has failed since, and the next is not overdue. Present only with
    /// `spec.backup.restoreTest`.
    @JsonProperty("RestoreTested")
    RESTORE_TESTED("RestoreTested"),

    /// The backup in `spec.bootstrap` has been restored. Present only for replica sets created from a backup.
    @JsonProperty("Restored")
    RESTORED("Restored"),

    /// The data nodes have the desired certificate and TLS mode. Present only with TLS.
    @JsonProperty("TlsReady")
    TLS_READY("TlsReady"),
    /// The replica set is replicating from the external Redis server in `spec.source`. Only replica sets involved
    /// in such a migration have this condition.
    @JsonProperty("SourceLinked")
    SOURCE_LINKED("SourceLinked"),

    /// The operator is changing something.
    @JsonProperty("Progressing")
    PROGRESSING("Progressing"),

    /// An operator action is failing or hanging, or a pod is stuck.
    @JsonProperty("Obstructed")
    OBSTRUCTED("Obstructed"),

    /// The replica set does not match its spec yet, and the operator is working on it.
    @JsonProperty("Reconciling")
    RECONCILING("Reconciling"),

    /// The replica set cannot match its spec without manual intervention.
    @JsonProperty("Stalled")
    STALLED("Stalled"),

    /// Proceeding could lose data, so an administrator must decide.
    @JsonProperty("DataLossRisk")
    DATA_LOSS_RISK("DataLossRisk"),

    /// A verification found members whose data differs. Absent until the first verification.
    @JsonProperty("DataMismatch")
    DATA_MISMATCH("DataMismatch"),

    /// The user has paused reconciliation of this replica set.
    @JsonProperty("Paused")
    PAUSED("Paused");

    private final String word;

    ConditionType(String word) {
        this.word = word;
    }

    public String word() {
        return word;
    }

    /// The value that a healthy set has; empty if neither value is a problem. Sharded sets and the plugin show every
    /// other value.
    public Optional<ConditionStatus> healthyStatus() {
        return switch (this) {
            case PROGRESSING, RECONCILING, PAUSED -> Optional.empty();
            case OBSTRUCTED, STALLED, DATA_LOSS_RISK, DATA_MISMATCH -> Optional.of(ConditionStatus.FALSE);
            // A new type is thus reported without further code.
            default -> Optional.of(ConditionStatus.TRUE);
        };
    }
}
