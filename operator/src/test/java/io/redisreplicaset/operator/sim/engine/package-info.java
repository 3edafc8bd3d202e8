/// A seeded simulation of three production data nodes and the production failover logic, in one thread. Only the
/// clock, the sockets, the disk and Kubernetes are simulated.
///
/// | class | duty |
/// |---|---|
/// | [EngineSimTest], [EngineSim] | run the seeds; one run and its checks after each round |
/// | [Scenario], [Faults] | the set's configuration; the random faults |
/// | [World], [Timeline], [Trace] | what a run shares: virtual time, the random generator and the event log |
/// | [SimCluster], [Pod], [SimProcess] | Kubernetes; a member; one run of its data node |
/// | [SimCoordinator], [SimLink] | the code around the `FailoverMachine`; its connection to a data node |
/// | [SimClient], [History], [RespConnection] | the load; its linearizability check; RESP on a socket |
/// | [SimNetwork], [SimSocket] | latency and partitions; TCP |
/// | [SimTransport], [SimChannel], [SimServerChannel] | Netty on that network |
/// | [SimDisks], [SimVolume] | the disk threads; fsync and power cuts |
@NullMarked
package io.redisreplicaset.operator.sim.engine;

import org.jspecify.annotations.NullMarked;
