package io.redisreplicaset.operator.api;

/// Reason codes for actions and states. The log line, Event, condition and metric label all use the same constant, so
/// they never disagree.
public enum Reason {
    MASTER_ELECTED("MasterElected", Severity.NORMAL, "A master was elected for a new or restarted set."),
    MASTER_SUSPECTED(
            "MasterSuspected", Severity.WARNING, "The master may be down, but too few signals agree for a failover."),
    FAILOVER_STARTED("FailoverStarted", Severity.WARNING, "The master is down; an election has started."),
    FAILOVER_TARGET_SELECTED(
            "FailoverTargetSelected", Severity.NORMAL, "The most up-to-date node was selected for promotion."),
    FAILOVER_COMPLETED("FailoverCompleted", Severity.NORMAL, "The new master accepts writes."),
    FAILOVER_TIMED("FailoverTimed", Severity.NORMAL, "How long each stage of a failover or switchover took."),
    FAILOVER_ABORTED("FailoverAborted", Severity.WARNING, "This attempt ended without a new master."),
    FAILOVER_BLOCKED("FailoverBlocked", Severity.WARNING, "No safe election is possible now; no node was fenced."),
    EPOCHS_SKIPPED(
            "EpochsSkipped", Severity.NORMAL, "The epoch jumps by 1,000, past any that a silent data node may know."),
    SWITCHOVER_STARTED("SwitchoverStarted", Severity.NORMAL, "A planned change of master begins."),
    SWITCHOVER_COMPLETED("SwitchoverCompleted", Severity.NORMAL, "The planned change of master is done."),
    SWITCHOVER_FAILED("SwitchoverFailed", Severity.WARNING, "The switchover was aborted; no write was lost."),
    NODE_FENCED("NodeFenced", Severity.NORMAL, "A node voted in a later epoch and no longer accepts writes."),
    NODE_CREATED("NodeCreated", Severity.NORMAL, "A node was created."),
    NODE_REPLACED("NodeReplaced", Severity.NORMAL, "A node came back on a new, empty disk."),
    NODE_RESTARTED("NodeRestarted", Severity.WARNING, "A data node's process has restarted."),
    NODE_FAILED("NodeFailed", Severity.WARNING, "A data node's process exited or cannot start; it is restarted."),
    VOLUMES_INHERITED(
            "VolumesInherited", Severity.NORMAL, "The set reuses the PVCs of an earlier set with the same name."),
    PODS_ADOPTED("PodsAdopted", Severity.NORMAL, "The set continues with pods that had no owner."),
    DISK_FAILING(
            "DiskFailing",
            Severity.WARNING,
            "A data node cannot write to its disk; a master switches over to a healthy replica."),
    NODE_RESYNCING("NodeResyncing", Severity.NORMAL, "A replica is doing a full sync."),
    FULL_SYNC_STARTED("FullSyncStarted", Severity.NORMAL, "A full sync began; the message has its reason and attempt."),
    FULL_SYNC_FAILING("FullSyncFailing", Severity.WARNING, "A full sync needs a third or later attempt."),
    WRITES_THROTTLED("WritesThrottled", Severity.WARNING, "A data node slows writes so that a replica can keep up."),
    DISK_BACKLOG_FAILING(
            "DiskBacklogFailing",
            Severity.WARNING,
            "A data node cannot keep its replication backlog on disk, so full syncs are more likely."),
    REPLICATION_FAILED(
            "ReplicationFailed",
            Severity.WARNING,
            "A replica could not apply a write from its master, and starts a full sync."),
    NODE_TOO_OLD(
            "NodeTooOld",
            Severity.WARNING,
            "A data node's release cannot hold a data type that the set has, so it cannot replicate."),
    DATA_VERIFIED("DataVerified", Severity.NORMAL, "All data nodes had the same data at one replication offset."),
    DATA_MISMATCH(
            "DataMismatch", Severity.WARNING, "Data nodes had different data at one offset; nothing was repaired."),
    VERIFY_INCONCLUSIVE(
            "VerifyInconclusive",
            Severity.WARNING,
            "A verification found no mismatch, but could not compare everything."),
    NODE_BUSY(
            "NodeBusy", Severity.WARNING, "One command or script has occupied a data node for the detection timeout."),
    REPLICA_STALLED(
            "ReplicaStalled", Severity.WARNING, "A replica answers, but does not apply the replication stream."),
    BUSY_NODE_RESTARTED(
            "BusyNodeRestarted", Severity.WARNING, "A data node stayed busy past the busy timeout, and is restarted."),
    NODE_DELETED("NodeDeleted", Severity.NORMAL, "A node was removed."),
    REPLICA_REPOINTED("ReplicaRepointed", Severity.NORMAL, "A replica was assigned an upstream."),
    VOTERS_CHANGED("VotersChanged", Severity.NORMAL, "A node became, or stopped being, a voter."),
    ROLLING_UPDATE_STARTED("RollingUpdateStarted", Severity.NORMAL, "Nodes are replaced one by one, the master last."),
    ROLLING_UPDATE_HALTED(
            "RollingUpdateHalted", Severity.WARNING, "The rolling update has stopped; the message gives the cause."),
    ROLLING_UPDATE_COMPLETED("RollingUpdateCompleted", Severity.NORMAL, "All nodes are at the current revision."),
    SCALED_UP("ScaledUp", Severity.NORMAL, "Nodes are being added."),
    SCALED_DOWN("ScaledDown", Severity.NORMAL, "Nodes are being removed."),
    SPEC_REJECTED("SpecRejected", Severity.WARNING, "The spec is not valid; nothing was touched."),
    SPEC_FIELD_EMPTY(
            "SpecFieldEmpty",
            Severity.WARNING,
            "The applied manifest has a field with nothing under it, such as archive:, so that feature is off."),
    CONFIG_APPLIED("ConfigApplied", Severity.NORMAL, "A change of the configuration or of a user was applied."),
    CONFIG_REJECTED(
            "ConfigRejected",
            Severity.WARNING,
            "The node that tested a change rejected it; it was applied to no node."),
    RUNTIME_CHANGE_DETECTED(
            "RuntimeChangeDetected",
            Severity.WARNING,
            "A client changed a setting or user on the master; put it into the spec, or a change of master drops it."),
    RESTART_REQUIRED(
            "RestartRequired", Severity.NORMAL, "A change cannot be made on running nodes; they are replaced."),
    SECRET_ROTATED(
            "SecretRotated", Severity.NORMAL, "The nodes accept a new password, or no longer accept an old one."),
    CERTIFICATE_RENEWED(
            "CertificateRenewed", Severity.NORMAL, "The nodes receive a new certificate or new trusted CAs."),
    CERTIFICATE_REJECTED(
            "CertificateRejected",
            Severity.WARNING,
            "A TLS Secret is missing or invalid; the nodes keep their certificate."),
    CERTIFICATE_EXPIRING(
            "CertificateExpiring", Severity.WARNING, "Less than 1/6 of the certificate's lifetime remains."),
    BACKUP_STARTED("BackupStarted", Severity.NORMAL, "A backup attempt has started."),
    BACKUP_INTERRUPTED("BackupInterrupted", Severity.WARNING, "A backup attempt failed and will be retried."),
    BACKUP_COMPLETED("BackupCompleted", Severity.NORMAL, "A backup and its checksum are in the store."),
    BACKUP_FAILED("BackupFailed", Severity.WARNING, "A backup failed and will not be retried."),
    BACKUP_REMOVED("BackupRemoved", Severity.NORMAL, "Retention has removed a backup."),
    BACKUP_NOT_REMOVED(
            "BackupNotRemoved",
            Severity.WARNING,
            "An expired backup could not be deleted; the deletion is retried hourly."),
    ARCHIVE_CURRENT("ArchiveCurrent", Severity.NORMAL, "The archive has begun to follow the set, or has caught up."),
    ARCHIVE_FAILING(
            "ArchiveFailing",
            Severity.WARNING,
            "The archive lags or has lost files, a base or the retention has failed, or a clock has jumped."),
    ARCHIVE_GAP("ArchiveGap", Severity.WARNING, "A new window has begun; the time before it cannot be restored."),
    ARCHIVE_RESUMED(
            "ArchiveResumed",
            Severity.NORMAL,
            "A new window has begun after a resharding, a hibernation or an import."),
    LOSS_ARCHIVED("LossArchived", Severity.NORMAL, "The archive lists a loss, and has the data from before it."),
    RESTORE_STARTED("RestoreStarted", Severity.NORMAL, "The first node of a new set fetches a backup or an archive."),
    RESTORE_BLOCKED(
            "RestoreBlocked", Severity.WARNING, "The backup cannot be restored; the set stays without a master."),
    RESTORE_SKIPPED("RestoreSkipped", Severity.WARNING, "The set found volumes with data, and overwrites none."),
    RESTORE_COMPLETED("RestoreCompleted", Severity.NORMAL, "The set was restored from a backup."),
    RESTORE_INCOMPLETE(
            "RestoreIncomplete", Severity.WARNING, "The restore gave less or older data than the set could have had."),
    RESTORE_REFUSED("RestoreRefused", Severity.WARNING, "A change of spec.bootstrap came too late to be carried out."),
    RESTORE_TEST_STARTED("RestoreTestStarted", Severity.NORMAL, "A restore test has started."),
    RESTORE_TEST_PASSED("RestoreTestPassed", Severity.NORMAL, "A test restored the data, and found it as recorded."),
    RESTORE_TEST_FAILED("RestoreTestFailed", Severity.WARNING, "A test could not restore the data, or it differs."),
    RESTORE_TEST_UNDECIDED(
            "RestoreTestUndecided",
            Severity.WARNING,
            "A restore test ended without showing anything about the backup."),
    SOURCE_LINKED("SourceLinked", Severity.NORMAL, "The set is syncing or replicating from its source."),
    SOURCE_FAILING(
            "SourceFailing",
            Severity.WARNING,
            "Replication from the source fails and is being retried, or the source is closed. A link that has worked"
                    + " may fail for 15 s without it."),
    SOURCE_REFUSED(
            "SourceRefused",
            Severity.WARNING,
            "Attaching or detaching the source could lose data, and needs approval."),
    MODULE_STATE_DROPPED(
            "ModuleStateDropped",
            Severity.WARNING,
            "An import or a restore leaves search indexes or other module state behind."),
    CUTOVER_COMPLETED(
            "CutoverCompleted", Severity.NORMAL, "The writes have moved from a source to the set that followed it."),
    CUTOVER_FAILED("CutoverFailed", Severity.WARNING, "The cut-over was aborted; no write was lost."),
    NODE_RESIZED("NodeResized", Severity.NORMAL, "A pod's resources are changed without a restart."),
    DATA_LOSS_RISK("DataLossRisk", Severity.WARNING, "Continuing could lose data, and needs approval."),
    DATA_LOST("DataLost", Severity.WARNING, "The set continued although acknowledged writes may be missing."),
    REPLICATED_DATA_LOST(
            "ReplicatedDataLost",
            Severity.WARNING,
            "Follows DataLost if more may be missing than the last writes of an Async master."),
    DISPLACED_DATA_KEPT(
            "DisplacedDataKept",
            Severity.WARNING,
            "A data node has kept a snapshot or AOF that may hold lost writes, or an AOF whose replication offset is"
                    + " unknown."),
    STALE_MASTER_DEMOTED(
            "StaleMasterDemoted", Severity.WARNING, "A node that still thought it was master was demoted."),
    MASTER_UPDATE_WAITING(
            "MasterUpdateWaiting", Severity.NORMAL, "The replicas are updated; the master waits for approval."),
    WARM_UP_AWAITED(
            "WarmUpAwaited", Severity.NORMAL, "The replicas are updated; the switchover waits for a JIT warm-up."),
    HIBERNATING("Hibernating", Severity.NORMAL, "The nodes save and shut down, the master first; their PVCs are kept."),
    GRACE_PERIOD_SHORT("GracePeriodShort", Severity.WARNING, "A node may be killed before its last save is done."),
    DISK_FILLING("DiskFilling", Severity.WARNING, "A volume is 85 % full or more."),
    EPHEMERAL_STORAGE_LOW(
            "EphemeralStorageLow",
            Severity.WARNING,
            "A pod's ephemeral storage limit is too small for its snapshots, so it may be evicted."),
    STORAGE_REQUEST_OMITTED(
            "StorageRequestOmitted",
            Severity.NORMAL,
            "A pod is created without the default ephemeral storage request, which kept it from running."),
    VOLUME_RESIZING("VolumeResizing", Severity.NORMAL, "A PVC is being expanded; the others wait for it."),
    VOLUME_DELETING(
            "VolumeDeleting",
            Severity.WARNING,
            "A PVC in use is being deleted; its data is lost when its pod is deleted."),
    VOLUME_RECREATED(
            "VolumeRecreated",
            Severity.NORMAL,
            "A PVC is created again: it was deleted, or it never got a volume and the spec has changed."),
    VOLUME_ADDING(
            "VolumeAdding",
            Severity.NORMAL,
            "Persistence was switched on, and the members get their volumes one at a time."),
    VOLUME_CHANGING(
            "VolumeChanging",
            Severity.NORMAL,
            "The size was lowered or the class changed, and the members get new volumes one at a time."),
    OLD_VOLUME_KEPT(
            "OldVolumeKept", Severity.NORMAL, "A PVC is no longer used after a volume change, and can be deleted."),
    OLD_VOLUME_DELETED(
            "OldVolumeDeleted",
            Severity.NORMAL,
            "A PVC that a volume change left is deleted, as replacedVolumePolicy asks."),
    VOLUME_MISMATCH(
            "VolumeMismatch",
            Severity.WARNING,
            "Existing volumes are larger than the spec's size or of another class, and stay as they are."),
    VOLUME_SNAPSHOT_CREATED(
            "VolumeSnapshotCreated",
            Severity.NORMAL,
            "A data node has saved, and a VolumeSnapshot of its PVC was created."),
    VOLUME_SNAPSHOT_FAILED(
            "VolumeSnapshotFailed", Severity.WARNING, "The VolumeSnapshot could not be created, and is not retried."),
    KUBERNETES_NODE_LOST(
            "KubernetesNodeLost",
            Severity.WARNING,
            "A data node or its volume is on a Kubernetes node that is not ready; the message says what happens next."),
    POD_REPLACED(
            "PodReplaced", Severity.WARNING, "A pod on a lost Kubernetes node was deleted, and is created elsewhere."),
    VOLUME_REPLACED(
            "VolumeReplaced", Severity.WARNING, "A data node is re-created on a new volume; its old PVC is kept."),
    VOTERS_CONCENTRATED(
            "VotersConcentrated",
            Severity.WARNING,
            "One Kubernetes node or zone holds enough voters to block the set."),
    REPLICA_MOVED(
            "ReplicaMoved", Severity.NORMAL, "A data node is restarted so that it can move away from the others."),
    RESOURCES_MISSING(
            "ResourcesMissing", Severity.WARNING, "The pods request no CPU or no memory; set spec.resources."),
    CPU_THROTTLED("CpuThrottled", Severity.WARNING, "The CPU limit is too low for the load, and delays requests."),
    MEMORY_FULL("MemoryFull", Severity.WARNING, "The master refuses commands that add data with -OOM."),
    MAX_MEMORY_CAPPED(
            "MaxMemoryCapped",
            Severity.WARNING,
            "The configured maxmemory does not fit the memory limit; a lower one is in force."),
    SHARD_CREATED("ShardCreated", Severity.NORMAL, "The RedisReplicaSet of a shard was created."),
    SHARD_RECREATED("ShardRecreated", Severity.WARNING, "A shard that owns slots was missing; its keys may be lost."),
    SHARD_ADOPTED("ShardAdopted", Severity.NORMAL, "An existing RedisReplicaSet became a shard."),
    SHARD_JOINED("ShardJoined", Severity.NORMAL, "A new shard is in the routing map and can receive slots."),
    SHARD_UPDATED("ShardUpdated", Severity.NORMAL, "A shard's spec was changed to match the template."),
    SHARD_EDIT_REVERTED(
            "ShardEditReverted",
            Severity.WARNING,
            "A shard's spec was edited; the message says what to change instead."),
    REQUEST_FORWARDED("RequestForwarded", Severity.NORMAL, "An annotation of a sharded set was passed to its shard."),
    REQUEST_REFUSED(
            "RequestRefused",
            Severity.WARNING,
            "An annotation of a sharded set, or a name in pausedShards, has no effect."),
    SHARD_DELETED("ShardDeleted", Severity.NORMAL, "A shard that owns no slots was deleted."),
    SLOTS_ASSIGNED("SlotsAssigned", Severity.NORMAL, "A round has confirmed the owner of every hash slot."),
    MIGRATION_STARTED("MigrationStarted", Severity.NORMAL, "Hash slots are being copied to another shard."),
    MIGRATION_COMPLETED("MigrationCompleted", Severity.NORMAL, "The target shard owns the migrated slots."),
    MIGRATION_FAILED(
            "MigrationFailed", Severity.WARNING, "A slot migration was refused or aborted; no write was lost."),
    MIGRATION_CONFLICT(
            "MigrationConflict",
            Severity.WARNING,
            "A migration's target kept its own function library or setting instead of the source's."),
    PAUSED("Paused", Severity.NORMAL, "Reconciliation and failover are suspended for this set."),
    RESUMED("Resumed", Severity.NORMAL, "Reconciliation of this set has resumed."),
    RECONCILE_FAILED("ReconcileFailed", Severity.WARNING, "An action of the operator failed and will be retried."),
    CRD_OUTDATED("CrdOutdated", Severity.WARNING, "The CRD is older than the operator, so the status is incomplete."),
    UPGRADE_REQUIRED(
            "UpgradeRequired",
            Severity.WARNING,
            "The pods are too old for a rolling update; the message has the steps.");

    /// Kubernetes' two types of Event.
    public enum Severity {
        NORMAL,
        WARNING
    }

    private final String word;
    private final Severity severity;
    private final String sentence;

    Reason(String word, Severity severity, String sentence) {
        this.word = word;
        this.severity = severity;
        this.sentence = sentence;
    }

    /// The CamelCase `reason` of Events and conditions.
    public String word() {
        return word;
    }

    public Severity severity() {
        return severity;
    }

    /// A one-sentence explanation for the on-call engineer.
    public String sentence() {
        return sentence;
    }
}
