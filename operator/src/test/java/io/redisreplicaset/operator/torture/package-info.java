/// Injects faults into a set under load, and checks every acknowledged write. `make torture` is the long run, and
/// [TortureIT] a short one. docs/development/torture.md explains the output.
///
/// ```
///   Torture ── seed ──► ScheduleDraw ──► Trial ──► SystemUnderTest: LocalSystem, ClusterSystem, SentinelSystem
///                                          │  clients ── connections ──►      │
///                                          │  SchedulePlayer ── faults ──►    │
///                                          ▼                                  │
///               history, Masterships ──► Checker ◄── Content ─────────────────┘
///                                          │
///                              violations ─┴─► Explanation, Shrinker
/// ```
///
/// | file | duty |
/// |---|---|
/// | `Torture`, `Summary` | the command: runs schedules on several sets in parallel |
/// | `Trial`, `TrialOptions`, `TrialReport` | one schedule on one new set, from startup to the data check |
/// | `Event`, `Fault`, `Target`, `Schedule`, `ScheduleDraw` | the faults and their times, generated from a seed |
/// | `SchedulePlayer`, `InjectedFault` | runs a schedule, and records the injected faults |
/// | `SetAccess`, `Workload`, `DataCheck` | shared by both kinds of run: reach a set, load it, read its data back |
/// | `Client`, `Work`, `ConnectionInfo` | client connections and their commands |
/// | `BusyClients` | the faults that a client causes: long and endless scripts, a paused replica |
/// | `Subscribers`, `Notice` | subscribers on the master and the replicas; a message or keyspace event |
/// | `ElementContainer`, `Counter`, `GrowingList` | the commands for each data type; add new types here |
/// | `Operation`, `Masterships`, `Content` | the client history, the masters over time, the final data |
/// | `EpochWriters` | the masters as the data nodes report them: one for each epoch |
/// | `Checker`, `Sequence`, and one `…Check` per kind of object | pure: the invariants |
/// | `PorcupineHistory`, `Porcupine` | the input of the independent linearizability checker, and its process |
/// | `Violation`, `Explanation`, `LossBound`, `Shrinker` | pure: violations, permitted losses, minimal schedules |
/// | `SystemUnderTest`, `SystemKind` | the systems that can be tested |
/// | `SetManifest`, `StatusView`, `Recoveries`, `Info` | the desired and the observed state of a set |
/// | `LocalSystem`, `LocalCoordinator`, `NodePids`, `CpuLimits` | a set in the local runtime |
/// | `ClusterSystem` | a set on the development cluster |
/// | `Links`, `NodeDisk`, `Sandbox`, `Shell` | partitions and disk faults, in the run's own Linux namespaces |
/// | `SentinelSystem` | the control: redis-server with three Sentinels must lose writes |
///
/// `make torture-nodes` fails whole Kubernetes nodes, with the same clients and checker:
///
/// | file | duty |
/// |---|---|
/// | `NodeTorture` | the command: runs seeds in order, and resumes from its results file |
/// | `NodeSchedule` | pure: the steps of a seed |
/// | `NodeSchedulePlayer` | runs the steps, and checks that each set recovers or reports what it waits for |
/// | `NodeTrial`, `NodeTrialResult` | one schedule under load, and its data check |
/// | `Testbed`, `ObservedSet`, `WorkerNodes` | the two long-lived sets, and the cluster's faults |
@NullMarked
package io.redisreplicaset.operator.torture;

import org.jspecify.annotations.NullMarked;
