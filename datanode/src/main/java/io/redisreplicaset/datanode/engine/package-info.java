/// The command execution engine, which owns all server state. It admits a request, executes it, propagates its writes
/// and releases the reply.
///
/// ```
///   transport             engine                                          transport
///   bytes -> Request ->  Dispatcher -> CommandHandler -> Propagation  ->  ReplyGate -> bytes
///                         (allowed?)    (keyspace)        (stream)        (quorum?)
/// ```
/// Everything here runs on the main thread, and [Engine] is the entry point. This package opens no socket or file: I/O
/// goes through interfaces that the server supplies. One event-loop iteration runs the requests of all ready
/// connections, then [Engine#endOfIteration].
///
/// Larger features have subpackages. Each may depend only on those listed below it:
///
/// ```
///   member                            replica set membership
///   replication                       combines the master side and the replica side
///   source                            replication from an external server
///   upstream, replicas, shutdown      the replica side; the master side; graceful shutdown
///   aof                               the append-only file
///   snapshot                          saving and loading RDB snapshots
///   engine                            the event-loop iteration
/// ```
///
/// | event loop | duty |
/// |---|---|
/// | [Engine] | the entry point for connections, requests and iterations |
/// | `EngineNode` | gives commands access to the server's components |
/// | `EngineControl` | engine operations for commands: CLIENT PAUSE, INFO, DEBUG, SHUTDOWN |
/// | [EngineCore] | creates the shared state |
/// | [Environment] | settings, clock, log and random numbers |
/// | [Diagnostics], [NodeIdentity] | the counters and logs that INFO reports; run id, start time and certificates |
/// | [Dataset], [DatasetState] | keys, functions and cached scripts; whether they may be served and saved |
/// | [ClientState] | all clients, with their subscriptions, watched keys and ACL users |
/// | [WritePath], [Mastership] | the stages after a write, as one group; the last promotion to master |
/// | [MemoryLimits], [PropagationBudget] | the memory limits, as one group; the heap for one request's writes |
/// | [EnginePorts] | the components that the server supplies to the engine |
/// | [EventLoopTask] | a component with periodic and end-of-iteration work |
/// | [Clock], [NodeLog], [ProcessControl], [ProcessExit] | interfaces to time, the log and the process |
///
/// | requests | duty |
/// |---|---|
/// | [Dispatcher] | looks up, admits and executes a request |
/// | `ScriptYield` | re-entry into the dispatcher while a long script yields |
/// | `RequestProgress` | handles the demotion of a master during a script |
/// | `CommandLookup` | resolves a request to its command |
/// | `CommandFailures` | handles rejected and failed commands |
/// | `MutedReplies` | CLIENT REPLY OFF and SKIP |
/// | `PipelinePrefetcher` | prefetches the keys of pipelined requests |
/// | [Admission], [ServerState], [DataGate] | decide whether the server's state allows a command |
/// | [BusyClock], [BusyLimits] | how long the main thread has been busy; when a script is killed |
/// | `ScriptWatch`, [ScriptMember] | supervises a long script; the membership state needed for that |
/// | `ScriptQuarantine` | rejects a repeat of a call that was killed for running too long |
/// | `Scripts`, `ScriptRun`, `ScriptHeap` | Lua scripts, their command calls and their memory |
/// | [Functions] | stores the function libraries |
///
/// | clients and blocking | duty |
/// |---|---|
/// | [ConnectionLimit] | `maxclients`, and the slots reserved for internal connections |
/// | [PauseGate], [WritePauseReason], `ParkedClients` | pauses, their reasons, and postponed requests |
/// | [BackPressure] | the offset at which writes wait for the replicas |
/// | `AckWaits` | clients in WAIT and WAITAOF, sorted so that an iteration checks few of them |
/// | `BlockedClients` | clients blocked on keys |
/// | `UnblockedClients` | unblocked clients whose further requests must be resumed |
/// | `ClientHandoff`, `SerializedSession` | client handoff to the next master; the serialized session |
/// | `IsolatedClients` | disconnects the subscribers, blocked and tracking clients of an isolated master |
/// | `RemainingTimeout` | the remaining timeout of a blocked command at handoff |
/// | `IdleClients` | `timeout`: disconnects idle clients |
/// | [ReplyGate] | holds replies and messages until a quorum, or the disk, has their writes |
/// | `HeldAnnouncements`, [Succession] | a subscriber's held messages at handoff; whether their writes survived |
/// | [OutputBufferBudget] | the total output buffer budget; throttles or disconnects clients |
///
/// | replication stream | duty |
/// |---|---|
/// | [Propagation] | appends writes to the replication stream |
/// | [AofBuffer] | buffers writes for the AOF |
/// | [PropagationBuffer] | buffers the writes of one request until they are propagated |
/// | [ReplicationLineage], [ReplicationPosition] | the data's replication ids; a position in the stream |
/// | [SetMembership] | replication's interface to replica set membership |
/// | [UnappliedCommand] | a replicated command that failed on this node |
/// | [ReplicaStrayReply] | closes a replica's connection before a reply gets into its stream |
///
/// | expiry and memory | duty |
/// |---|---|
/// | [Expiry] | lazy and active expiry |
/// | `ServerDeletions` | deletes expired and evicted keys, with propagation and notifications |
/// | `ActiveExpireCycle` | schedules the active expire cycle |
/// | [Eviction], [MemoryUse] | `maxmemory` eviction; memory accounting |
/// | [MemoryBudget], [BufferLimits] | limits derived from the memory limit; caps on each kind of buffer |
/// | [MemoryPressure], [ProcessMemory] | keeps the process within its budget; its memory outside the store |
/// | [WriteThrottle] | holds writes until eviction, defragmentation or a snapshot has caught up |
/// | [ClientEviction] | `maxmemory-clients`: disconnects the largest clients |
/// | [MemoryReclaimer] | reclaims memory: lazy free and defragmentation |
/// | [LoadMemoryBudget] | the memory budget for loading a data set |
/// | `FreeHeap` | checks whether a large heap allocation fits |
///
/// | settings and reports | duty |
/// |---|---|
/// | [RuntimeState], [RuntimeStateReplicator] | `notify-keyspace-events` and loaded scripts; their replication |
/// | [ConfigChanges] | applies settings at startup and on CONFIG SET; CONFIG REWRITE |
/// | [Certificates] | the reported TLS fingerprints and expiry time |
/// | [Monitors] | MONITOR |
/// | [InfoReport], `MemoryInfoSection`, [InfoSource] | INFO; its memory section; contributors of fields |
/// | [LoadProgress] | the progress of an RDB load |
/// | [InstantaneousMetrics], [CpuTime], `EventLoopTimer` | rates, CPU time and the longest iteration, for INFO |
/// | `ResidentMemory` | the process's RSS, for INFO |
/// | [InfoLines] | the lines of one INFO section |
/// | `CommandTimeLimit` | kills a slow command before it causes a failover |
@NullMarked
package io.redisreplicaset.datanode.engine;

import org.jspecify.annotations.NullMarked;
