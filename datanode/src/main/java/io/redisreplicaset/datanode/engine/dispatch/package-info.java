/// Looks up, admits and executes requests and scripts.
///
/// | file | responsibility |
/// |---|---|
/// | [Dispatcher] | looks up, admits and executes a request |
/// | [ScriptYield] | re-entry into the dispatcher while a long script yields |
/// | `RequestProgress` | handles the demotion of a master during a script |
/// | [CommandLookup] | resolves a request to its command |
/// | [CommandFailures] | handles rejected and failed commands |
/// | `MutedReplies` | CLIENT REPLY OFF and SKIP |
/// | [PipelinePrefetcher] | prefetches the keys of pipelined requests |
/// | [Admission] | decides whether the server's state allows a command |
/// | [HoldRules] | decides whether an admitted request must wait, and for how long |
/// | [ScriptWatch] | supervises a long script |
/// | `ScriptQuarantine` | rejects a repeat of a call that was killed for running too long |
/// | [Scripts], `ScriptRun` | runs Lua scripts; one script's command calls |
/// | [ReplicaStrayReply] | closes a replica's connection before a reply gets into its stream |
/// | [Monitors] | MONITOR |
/// | [CommandTimeLimit] | kills a slow command before it causes a failover |
/// | `SlotRouter`, `ScriptSlots`, `SlotFinder` | cluster mode: routes a request; a script's calls; finds the slot |
/// | `RequestMemory` | reserves the memory for a request's arguments |
@NullMarked
package io.redisreplicaset.datanode.engine.dispatch;

import org.jspecify.annotations.NullMarked;
