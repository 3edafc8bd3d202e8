/// Sorted set commands.
///
/// | file | responsibility |
/// |---|---|
/// | [SortedSetCommands] | ZSCORE, ZRANK, ZREM and similar |
/// | `ZaddCommand` | ZADD and ZINCRBY |
/// | `SortedSetRanges`, `RangeQuery` | ZRANGE and other range commands; parses their ranges |
/// | `SortedSetPops` | ZPOPMIN, ZPOPMAX, ZMPOP and their blocking variants |
/// | `SortedSetAlgebra` | ZINTER, ZUNION, ZDIFF and their variants |
/// | `MemberReply` | writes members to a reply, with or without scores |
@NullMarked
package io.redisreplicaset.datanode.command.family.sortedsets;

import org.jspecify.annotations.NullMarked;
