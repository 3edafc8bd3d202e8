package io.redisreplicaset.operator.sim.reverted;

import static io.redisreplicaset.operator.sim.reverted.Simulation.ENGINE;
import static io.redisreplicaset.operator.sim.reverted.Simulation.LASTING_FAULTS;
import static io.redisreplicaset.operator.sim.reverted.Simulation.LOSS_REPORTS;
import static io.redisreplicaset.operator.sim.reverted.Simulation.OPERATOR_OUTAGES;
import static io.redisreplicaset.operator.sim.reverted.Simulation.SETS;

import java.util.List;

/// A fault of release 0.4.0, and the edits that put it back.
///
/// @param symptom a regular expression for a part of the simulation's failure, so that another failure does not count
record RevertedFix(String fault, Simulation simulation, String symptom, List<SourceEdit> edits) {
    static final List<RevertedFix> OF_ONE_SET = List.of(
            new RevertedFix(
                    "a set starts empty although a replica has a snapshot",
                    ENGINE,
                    "the best copy was destroyed",
                    new SourceEdit(
                            "datanode.engine.replica.UpstreamLoads",
                            "membership.markerText().isPresent() ? OldData.USEFUL : OldData.WORTHLESS",
                            "OldData.WORTHLESS"),
                    new SourceEdit("datanode.engine.state.DatasetState", "hasUnloadedFiles = true;", "")),
            new RevertedFix(
                    "a full sync overwrites the only copy of lost writes",
                    ENGINE,
                    "is not kept aside",
                    new SourceEdit(
                            "datanode.engine.replica.DisplacedCopies",
                            "membership.mayLackAckedWritesOf(replaced)",
                            "false")),
            new RevertedFix(
                    "a member claims its position despite a gap in its AOF",
                    ENGINE,
                    "digests differ|lost write",
                    new SourceEdit("datanode.engine.aof.AofContinuity", "hasGap |= gap.isPresent();", ""),
                    new SourceEdit("datanode.engine.aof.AofContinuity", "unprovenBase = rdbWithoutPosition;", ""),
                    new SourceEdit("datanode.engine.aof.AofContinuity", "return gap;", "return Optional.empty();")),
            new RevertedFix(
                    "a restarted master serves stale linearizable reads",
                    ENGINE,
                    "stale read",
                    new SourceEdit(
                            "datanode.membership.NodeMembership",
                            "case JOINING, FENCED -> Optional.of(NOT_MASTER_READ);",
                            "case JOINING, FENCED -> Optional.empty();"),
                    new SourceEdit(
                            "datanode.engine.replication.Replication",
                            "writePath.readBarrier().isEnabled() ? ports.membership().hasMasterRole() : !isReplica()",
                            "!isReplica()")),
            new RevertedFix(
                    "writes are lost without a report during a change of durability",
                    LOSS_REPORTS,
                    "EVERY_LOSS_IS_REPORTED",
                    new SourceEdit(
                            "operator.failover.WinnerRecord",
                            "UnreplicatedWrites(inherited(), mayBeAsyncUnder(next))",
                            "UnreplicatedWrites(inherited(), false)")),
            new RevertedFix(
                    "a set runs empty after an approved loss, without a second approval",
                    LOSS_REPORTS,
                    "NO_ACKNOWLEDGED_WRITE_IS_LOST",
                    new SourceEdit(
                            "operator.failover.WinnerRecord",
                            "UnreplicatedWrites(inherited(), mayBeAsyncUnder(next))",
                            "UnreplicatedWrites(Optional.empty(), mayBeAsyncUnder(next))")),
            new RevertedFix(
                    "the small side of a partition wins every election",
                    LASTING_FAULTS,
                    "promotions, and 0 writes",
                    new SourceEdit("operator.failover.ServingCandidates", "candidate.isCutOff() &&", "false &&")),
            new RevertedFix(
                    "the operator ends a self-election for a master that reaches no quorum",
                    LASTING_FAULTS,
                    "promotions, and 0 writes",
                    new SourceEdit("operator.failover.PermitRevocation", "return mayStart\n", "return true\n")),
            new RevertedFix(
                    "a master that answers heartbeats but completes no writes is kept",
                    LASTING_FAULTS,
                    " 0 promotions, and 0 writes",
                    new SourceEdit("datanode.membership.WriteStall", "return isStalled;", "return false;")),
            new RevertedFix(
                    "with self-election, a set of which only the master has saved is blocked",
                    OPERATOR_OUTAGES,
                    "THE_SET_RECOVERS",
                    new SourceEdit(
                            "operator.failover.LastWriters",
                            "acknowledgedNoSuccessor(candidate.status())",
                            "candidate.status().intact()")));

    static final List<RevertedFix> OF_SEVERAL_SETS = List.of(
            new RevertedFix(
                    "a standby diverges in a lossless failover",
                    SETS,
                    "Diverged after lossless events",
                    new SourceEdit(
                            "datanode.engine.master.ReplicaPeer",
                            "return hasAnnouncedNoPort && isDataNode && hello == null;",
                            "return false;")),
            new RevertedFix(
                    "a failback diverges after restarts of the successor",
                    SETS,
                    "Diverged after lossless events, in a failback",
                    // Both the takeover record and `repl_forks` prove a failback. 0.4.0 read only `master_replid2`.
                    new SourceEdit(
                            "datanode.source.SourceInfo",
                            "return forks.include(",
                            "boolean isFailback = takeover.map(Takeover::position).equals(Optional.of(held));"
                                    + " return (isFailback ? new Forks(forks.all().stream().limit(1).toList()) : forks)"
                                    + ".include("),
                    new SourceEdit(
                            "datanode.source.SourceInfo",
                            "takeover.filter(last -> last.position().includes(held)).isPresent()",
                            "false")),
            new RevertedFix(
                    "a cut-over from a degraded primary leaves both sets read-only",
                    SETS,
                    "all sets are read-only",
                    new SourceEdit(
                            "datanode.engine.source.Importer",
                            "Optional<String> commitObstacle() {",
                            "Optional<String> commitObstacle() { if (true) return Optional.empty();")),
            new RevertedFix(
                    "two safe cut-overs make two primaries",
                    SETS,
                    "lost write",
                    new SourceEdit("datanode.engine.source.SourceCommand", "requireSuccessor(asking);", ""),
                    new SourceEdit(
                            "datanode.source.ImportIdentity",
                            "self.filter(own -> own.id().equals(successor.id())).isEmpty()",
                            "false")),
            new RevertedFix(
                    "a set that has yielded reopens when it loses its data",
                    SETS,
                    "two primaries|lost write",
                    new SourceEdit(
                            "operator.source.SourceMemory",
                            "public WriteFence writeFence(boolean mayCutOver) {",
                            "public WriteFence writeFence(boolean mayCutOver) { if (true) return WriteFence.NONE;"),
                    new SourceEdit(
                            "operator.source.SourcePlanner",
                            "return report.stage() == Stage.NONE && memory.needsCutover();",
                            "return false;")),
            new RevertedFix(
                    "a window is shown for an hour although its files are gone",
                    SETS,
                    "was shown, but cannot be restored",
                    new SourceEdit(
                            "operator.archiver.StreamAudit",
                            "boolean checkIfDue() throws IOException {",
                            "boolean checkIfDue() throws IOException { if (true) return false;")),
            new RevertedFix(
                    "a clock that is behind changes what earlier times restore",
                    SETS,
                    "restores .*, which was sent at",
                    trustMastersClock("masterMillis < presentMillis() - 60_000"),
                    new SourceEdit("operator.archive.Run", "trueFromMillis = times.toMillis();", ""),
                    new SourceEdit(
                            "operator.archive.Timeline",
                            "PRECISION_MILLIS;\n        for (Run run : runs) {",
                            "PRECISION_MILLIS;\n        for (Run run : runs.reversed()) {")),
            new RevertedFix(
                    "a clock that is ahead puts a window into the future",
                    SETS,
                    "a window lies in the future",
                    trustMastersClock("masterMillis > presentMillis() + 60_000"),
                    new SourceEdit("operator.archive.Run", "refuteLeap(earlier, millis);", "")),
            new RevertedFix(
                    "a lost reply stops archiving in a write-once bucket",
                    SETS,
                    "no window that reaches the present",
                    new SourceEdit(
                            "operator.transfer.StoredFile",
                            "String stored = sha256After(refused);",
                            "String stored = Optional.<String>empty().orElseThrow(() -> refused);")),
            new RevertedFix(
                    "an unsorted listing makes a shown window unusable",
                    SETS,
                    "was shown, but cannot be restored|no window that reaches the present",
                    new SourceEdit(
                            "operator.transfer.SortedStore",
                            "CheckedListing listing = new CheckedListing(prefix, visitor);",
                            "if (true) { bucket.list(prefix, visitor); return; }"
                                    + " CheckedListing listing = new CheckedListing(prefix, visitor);")),
            new RevertedFix(
                    "a window is shown although one of its segments is truncated",
                    SETS,
                    "was shown, but cannot be restored: .* is damaged",
                    new SourceEdit(
                            "operator.archiver.StreamAudit",
                            "suspects = sizes.damaged(listed);",
                            "suspects = Set.of();")));

    RevertedFix(String fault, Simulation simulation, String symptom, SourceEdit... edits) {
        this(fault, simulation, symptom, List.of(edits));
    }

    private static SourceEdit trustMastersClock(String condition) {
        String method = "public OptionalLong label(CommandScanner.Kind kind, long masterMillis) {";
        return new SourceEdit(
                "operator.archiver.ArchivedStream",
                method,
                method + " if (" + condition + ") return OptionalLong.of(masterMillis);");
    }

    @Override
    public String toString() {
        return fault;
    }
}
