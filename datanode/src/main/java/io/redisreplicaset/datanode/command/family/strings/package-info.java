/// String commands: SET, GET and in-place edits.
///
/// | file | duty |
/// |---|---|
/// | [StringCommands] | reading, replacing and appending bytes |
/// | `SetCommand` | SET, SETNX, SETEX, PSETEX and GETEX |
/// | `NumberCommands` | INCR, DECR and their variants |
/// | `LcsCommand`, `LongestCommonSubsequence` | LCS; its algorithm |
@NullMarked
package io.redisreplicaset.datanode.command.family.strings;

import org.jspecify.annotations.NullMarked;
