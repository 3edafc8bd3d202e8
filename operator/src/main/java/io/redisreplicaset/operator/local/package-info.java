/// The local runtime: a set on this machine, as child processes instead of pods, under the same planner and the same
/// failover machine. For a first try without a cluster, and for tests.
///
/// ```
///   cache.yaml --SpecFile--> LocalSet (SetRuntime) <--> SetCoordinator --- the machines
///                              │      │       │
///                      StateFile   NodeProcess...   FrontPort 7000, 7001
///                    (status, CAS)  one a node      (what the Services do)
///                              │
///                           Display: as `kubectl get rrs -o wide`, events below
/// ```
///
/// What Kubernetes does in a cluster is done here by the smallest thing that does it: a dead process is started again
/// as a kubelet would ([NodeProcess]), readiness is asked for once a second ([ReadinessProbe]), a port leads to whoever
/// carries the label ([FrontPort]). All of it ends with this process, even by SIGKILL: each node watches its standard
/// input.
///
/// | file | duty |
/// |---|---|
/// | [LocalCommand], [LocalOptions] | `rrs local FILE`; how the set is run |
/// | `LocalRun`, `LocalStop` | from the file to the last process that has ended; the orderly end |
/// | `LocalSet`, `Settler` | the set, for the coordinator; the thread that looks after it |
/// | `SpecFile`, `StateFile` | the user's file, read again when it changes; what an API server would remember |
/// | `LocalFolder`, `LocalPorts` | the set's folder, held by one process; its ports, which must be free |
/// | [LocalProblem] | something that the user can put right |
/// | `NodeProcess`, `RestartPause` | one node; how long it is left alone before it is started again |
/// | `ReadinessProbe`, `NodeLog` | asks whether it is ready; what it said |
/// | `FrontPort` | a port that leads to nodes, as a Service does |
/// | `Display`, `PlainDisplay`, `TerminalDisplay` | what the user sees; the same as lines; as a picture in a terminal |
/// | `Greeting`, `EventLine` | the first lines; an event as a line |
/// | `SetColumns`, `TerminalSize` | a set as `kubectl` shows it; how much room there is |
/// | `LocalPage`, `NodeFaults` | the port of the page; what its buttons do |
/// | `Freezer`, `NodeCut` | stops a process; cuts a node off from its set |
/// | `ProfileFile` | the settings that change while the nodes run |
/// | `LocalSource` | `spec.source` and its annotations, without a cluster |
@NullMarked
package io.redisreplicaset.operator.local;

import org.jspecify.annotations.NullMarked;
