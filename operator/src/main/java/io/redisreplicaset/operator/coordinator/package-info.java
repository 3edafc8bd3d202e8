/// The I/O loop around the failover state machine, shared by Kubernetes and local mode: observe, decide, execute,
/// repeat.
///
/// ```
///            pods or processes          data nodes, by watch and poll
///                   │                              │
///              SetRuntime                      NodeLinks
///                   └──────────┐    ┌──────────────┘
///                            ViewBuilder ──► ClusterView
///                                          │
///                              FailoverMachine.step          (pure)
///                                          │
///                            ActionRunner: in parallel, without duplicates
///                                          │
///                   each reply is an observation and triggers the next step
/// ```
///
/// [SetCoordinator#reconcile] runs this loop until further progress needs a long wait. Only one thread at a time calls
/// it for a replica set; commands and watches run on their own virtual threads. [SetRuntime] abstracts the platform:
/// pods in `reconcile`, processes in `local`.
///
/// Times come from a monotonic clock initialized from the wall clock ([MonotonicClock]), so that a wall-clock jump
/// cannot make a node look dead.
///
/// | file | purpose |
/// |---|---|
/// | [SetCoordinator] | the loop for one replica set |
/// | [SetRuntime], [RuntimeNode] | the platform; its information about one data node |
/// | [Urgency] | whether a failover is due, and the part of a step that cannot wait |
/// | `ViewBuilder` | merges and timestamps the observations of the platform and the data nodes |
/// | `ActionRunner`, `NodeCommand` | executes actions; a command to a data node |
/// | `NodeLinks`, `NodeLink`, `NodeWatch` | connections to all data nodes; to one; its change notifications |
/// | `PollSchedule` | when to poll a data node, and when its keep-alive pushes suffice |
/// | `LatestStatus` | a data node's latest status, parsed on demand |
/// | [NodeSave] | makes a data node save, and waits for completion |
/// | `TrialSaver` | runs the trial save before a planned stop |
/// | `NodeStatusReader` | parses a data node's status reply |
/// | `UnreportedScripts` | detects a long script on a data node of a release that does not report one |
/// | `FullMemoryHold` | keeps a master that hovers at `maxmemory` counted as full |
/// | `WakeupSignal`, `StatusDiff` | wakes the loop; whether a status change can affect a decision |
/// | `EventDeduplicator` | deduplicates Events about a lasting state |
/// | `FailoverStopwatch` | times the stages of a failover |
/// | [MonotonicClock] | the monotonic clock |
/// | [SourceSync], `SourceReportReader` | configures the master's external source; parses its report |
/// | [RuntimeConfigSync], [ProfileStore] | distributes settings, users and passwords; persists them |
/// | `ReplicationReportReader` | parses the status fields about full syncs and the backlog |
/// | `ReplicationEvents` | the Events about full syncs, throttling and the disk backlog |
/// | [PermitSuspension] | stops self-election while a set is paused |
/// | [StorageLimitSync] | sends each data node the size limit of its directory |
@NullMarked
package io.redisreplicaset.operator.coordinator;

import org.jspecify.annotations.NullMarked;
