/// Sends writes to the replication stream and the AOF, and holds replies until they are safe.
///
/// | file | responsibility |
/// |---|---|
/// | [WritePath], [Mastership] | the stages after a write, as one group; the last promotion to master |
/// | [BackPressure] | the offset at which writes wait for the replicas |
/// | [ReplyGate] | holds replies and messages until a quorum, or the disk, has their writes |
/// | [ReadBarrier] | makes reads wait for proof that this node is still the master |
/// | [HeldAnnouncements], [Succession] | a subscriber's held messages at handoff; whether their writes survived |
/// | [Propagation] | appends writes to the replication stream |
/// | [TimeRecords] | puts the time of writes into the replication stream |
/// | [AofBuffer] | buffers writes for the AOF |
/// | `PropagationBuffer` | buffers the writes of one request until they are propagated |
/// | [ReplicationLineage] | the data's replication ids |
/// | [WriteObserver] | lets a slot migration see each write |
@NullMarked
package io.redisreplicaset.datanode.engine.propagation;

import org.jspecify.annotations.NullMarked;
