/// A seeded simulation of up to three sets of production data nodes and the production failover logic, in one thread.
/// Only the clock, the sockets, the disk and Kubernetes are simulated.
///
/// | class | duty |
/// |---|---|
/// | [EngineSimTest], [EngineSim] | run the seeds; one run |
/// | [Scenario], [Checks] | the set's configuration; progress and convergence |
/// | [Rounds], [Faults], [FileDamage] | random combinations of faults; single faults; damaged files |
/// | [SetsSimTest], [SetsSim] | run the seeds of sets that follow each other; one such run and its user |
/// | [SetsFaults], [SetsChecks], [SetWriter] | that run's faults; its checks; its load |
/// | [SimSourceSync], [SourceResource] | the code around the `SourcePlanner`; a set's `spec.source` and its status |
/// | [Probe], [LonelyWrite] | the client of the checks; the check of a lost `Async` write |
/// | [World], [Timeline], [Trace] | a run's shared state; virtual time and the random generator; the event log |
/// | [SimCluster], [Pod], [SimProcess] | Kubernetes; a member; one run of its data node |
/// | [SimCoordinator], [SimLink] | the code around the `FailoverMachine`; its connection to a data node |
/// | [SimClient], [History], [RespConnection] | the load; its linearizability check; RESP on a socket |
/// | [ExtendedWriter], [ExtendedHistory] | the load of JSON and Bloom keys in both kinds of run; its check |
/// | [SimNetwork], [SimSocket] | latency and partitions; TCP |
/// | [SimTransport], [SimChannel], [SimServerChannel] | Netty on that network |
/// | [SimDisks], [SimVolume], [SimMemory] | the disk threads; fsync and power cuts; the memory budget |
@NullMarked
package io.redisreplicaset.operator.sim.engine;

import org.jspecify.annotations.NullMarked;
