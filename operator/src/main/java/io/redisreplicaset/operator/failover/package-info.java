/// The coordinator's side of the failover protocol: a pure state machine whose actions the runtimes execute.
///
/// ```
///                       no master, and enough voters answer
///        ┌───────────────────────────────────────────────────────────────┐
///        │                                                               ▼
///  ┌─────┴─────┐  planned  ┌───────────┐  offsets equal  ┌──────────────────────────────┐
///  │   IDLE    ├──────────►│  PAUSING  ├────────────────►│           FENCING            │
///  │ planner,  │           └─────┬─────┘                 │ unlabel the old master,      │
///  │ voters,   │◄────────────────┘ timeout               │ collect promises             │
///  │ health    │   unpause                               └───────┬──────────────┬───────┘
///  └─────▲─────┘                                                 │ quorum:      │ timeout, or
///        │                                                       │ persist the  │ a later epoch:
///        │  repoint replicas, route clients, record the master   ▼ target       │ abort
///        │                                         ┌──────────────────────┐     │
///        ├─────────────────────────────────────────┤      PROMOTING       │     │
///        │        target reports role master       └──────────┬───────────┘     │
///        └────────────────────────────────────────────────────┴─────────────────┘
/// ```
///
/// Every transition, except into and out of a wait, is one compare-and-swap of the record. Each step is idempotent, and
/// the coordinator may crash after any of them: the next one reads the record and the nodes, and either completes the
/// promotion or starts a later epoch.
///
/// - [FailoverMachine]: the entry point. [FailoverStep]: one decision. [CoordinatorState]: state kept between steps.
/// - [IdleState], [OpenAttempt], [PausingState], [Completion], [Adoption], [Hibernation]: one state each.
/// - [ServingState], [MasterlessState]: the idle state with and without a master. [AttemptDraft]: reserves an epoch.
/// - [FailoverReport]: the count, duration and Event of a completed attempt. [MasterSilence]: when the outage began.
///   [OutageMemory]: state kept for the report.
/// - [PermitGrant]: lets the voters elect without the operator. [SelfElectedMaster]: adopts their winner.
///   [PermitRenewal]: keeps the permit during an election. [PermitRevocation]: prevents a futile one.
/// - [MissedSwitchovers]: target rotation and backoff after failed switchovers.
/// - [MasterHealth], [StrandedMaster]: failure detection.
/// - [Election]: one election, which a [FailoverElection], [VoterChange] or [BootstrapElection] decides.
///   [Electorate]: the nodes that vote. [VoteCount], [ElectionRule]: whether the votes are enough.
///   [WinnerChoice], [ServingCandidates], [CandidateOrder]: selection of the winner. [ElectionResult]: the outcome.
/// - [LastWriters]: what the last master's promise proves. [PossibleLoss]: the report if a loss cannot be ruled out.
///   [StoppedMaster]: the wait that may avoid one. [BlockedElection]: the advice if no election can be held.
///   [AbsentDataHolder]: the wait that keeps a bootstrap from forgetting data. [StoppedFollowers]: the deleted voters
///   that are unlikely to have elected a successor.
/// - [LossPolicy], [LossCountdown]: whether and when a loss is accepted without the annotation.
///   [DataLossElection]: the election after a loss was accepted.
/// - [LatestMarker]: recovers the voters if the record was lost.
///   [LostDisks]: detects that a cache has lost all its disks.
///   [RecycledVolumes]: the first election of a shard without slots, on old volumes.
/// - [SetPhase]: the phase while a master serves. [SafetyRules]: invariants checked on every step.
///
/// `docs/development/failover-proof.md` has the safety argument, and the simulation tests exercise it.
@NullMarked
package io.redisreplicaset.operator.failover;

import org.jspecify.annotations.NullMarked;
