/// Local mode: runs a replica set as child processes instead of pods, with the same planner and failover state machine.
/// Meant for trying the project without a cluster, and for tests.
///
/// ```
///   cache.yaml --SpecFile--> LocalSet (SetRuntime) <--> SetCoordinator --- the state machines
///                              │      │       │
///                      StateFile   NodeProcess...   LocalServiceProxy 7000, 7001
///                    (status, CAS)  one per node    (in place of Services)
///                              │
///                           Display: like `kubectl get rrs -o wide`, plus events
/// ```
///
/// Minimal substitutes replace Kubernetes: [NodeProcess] restarts a dead process, [ReadinessProbe] polls readiness
/// every second, and [LocalServiceProxy] routes by role label. All nodes exit with this process, even after SIGKILL,
/// because each watches its standard input.
///
/// Start with [LocalCommand].
@NullMarked
package io.redisreplicaset.operator.local;

import org.jspecify.annotations.NullMarked;
