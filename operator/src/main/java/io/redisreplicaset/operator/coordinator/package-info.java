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
@NullMarked
package io.redisreplicaset.operator.coordinator;

import org.jspecify.annotations.NullMarked;
