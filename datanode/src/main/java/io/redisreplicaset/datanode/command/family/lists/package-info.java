/// List commands.
///
/// | file | responsibility |
/// |---|---|
/// | [ListCommands] | adding, reading and editing elements |
/// | `ListPops`, `ListMoves` | pop and move commands, including their blocking variants |
/// | `ListSearch` | search by value, for LPOS, LREM and LINSERT |
@NullMarked
package io.redisreplicaset.datanode.command.family.lists;

import org.jspecify.annotations.NullMarked;
