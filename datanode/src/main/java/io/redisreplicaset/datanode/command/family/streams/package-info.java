/// Stream commands.
///
/// | file | responsibility |
/// |---|---|
/// | [StreamCommands] | XLEN, XRANGE, XDEL, XSETID |
/// | `StreamAdds`, `TrimOptions` | XADD and XTRIM; their shared options |
/// | `StreamReads`, `ReadOptions`, `Deliveries` | XREAD and XREADGROUP; their options; records delivered entries |
/// | `GroupCommands`, `GroupClaims`, `ConsumerGroupChanges` | group commands; claims; propagates group changes |
/// | `StreamInfo`, `RadixTreeShape` | XINFO |
/// | `Ids`, `EntryReply` | parses and formats stream IDs; writes entries to a reply |
/// | `ReferencePolicy` | KEEPREF, DELREF and ACKED |
/// | `EntryRemoval` | removes entries under a policy, and propagates that |
/// | `StreamDeletes` | XDELEX and XACKDEL |
/// | `IdleEntries` | finds the entries for XREADGROUP with CLAIM |
/// | `NackCommand` | XNACK |
/// | `IdempotencyOption`, `IdempotencyCommands` | IDMP and IDMPAUTO of XADD; XCFGSET and XIDMPRECORD |
@NullMarked
package io.redisreplicaset.datanode.command.family.streams;

import org.jspecify.annotations.NullMarked;
