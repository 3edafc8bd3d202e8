/// Server administration commands: INFO, CONFIG, saving, flushing and debugging.
///
/// | file | responsibility |
/// |---|---|
/// | [AdminCommands] | INFO, SAVE, FLUSHALL, SHUTDOWN and similar; registers the rest of the family |
/// | `ConfigCommands` | CONFIG |
/// | `CommandCommands`, `CommandReplies` | COMMAND; formats its reply for one command |
/// | `KeySpecReplies` | formats key specs for COMMAND INFO |
/// | `DebugCommands`, `DebugProtocol` | DEBUG; sample replies of each RESP type |
/// | `MemberDebug` | restricts DEBUG on a replica set member |
/// | `MemoryCommands`, `MemoryStats`, `MemoryDoctor` | MEMORY; MEMORY STATS; MEMORY DOCTOR |
/// | `LatencyCommands`, `LatencyGraph`, `LatencyDoctor` | LATENCY; LATENCY GRAPH; LATENCY DOCTOR |
/// | `CommandLogCommands` | SLOWLOG and COMMANDLOG |
/// | `ClusterCommands`, `ClusterReports`, `SlotKeys` | CLUSTER; its topology replies; a hash slot's keys |
/// | `ModuleCommands` | a stub for MODULE, which is not supported |
/// | `LolwutCommand` | LOLWUT |
@NullMarked
package io.redisreplicaset.datanode.command.family.admin;

import org.jspecify.annotations.NullMarked;
