/// A seeded simulation of slot migrations and rounds, which runs the state machines of both programs. Commands, reports
/// and the operator's state pass through their text forms.
///
/// | class | duty |
/// |---|---|
/// | [ShardingSimTest] | runs the seeds and the injected bugs |
/// | [World] | the shards, the status, the network and the clock |
/// | [Shard], [StreamEntry] | a replica set, reduced to what failover guarantees; its replication stream |
/// | [Master], [Operator] | the code around a `SlotMaster`; around a `ShardingMachine` |
/// | [Packet] | what travels between them |
/// | [FaultPhase], [RecoveryPhase] | random faults; the progress that must follow them |
/// | [Invariants] | one writer per slot, and no lost write |
/// | [Tampering], [SlotBug] | where a bug can be injected; the bugs |
/// | [Script], [BugScripts] | the steps of a scripted run; the script that exposes each bug |
@NullMarked
package io.redisreplicaset.operator.sim.slots;

import org.jspecify.annotations.NullMarked;
