/// String commands: SET, GET and in-place edits.
///
/// | file | duty |
/// |---|---|
/// | [StringCommands] | reading, replacing and appending bytes |
/// | `SetCommand` | SET, SETNX, SETEX, PSETEX and GETEX |
/// | `NumberCommands` | INCR, DECR and their variants |
/// | `LcsCommand`, `LongestCommonSubsequence` | LCS; its algorithm |
/// | `ValueCondition` | IFEQ, IFNE, IFDEQ and IFDNE |
/// | `CompareCommands` | DELEX, DELIFEQ and DIGEST |
/// | `StringDigest` | the hash of DIGEST, IFDEQ and IFDNE |
/// | `SetOptions` | the options of SET and MSETEX |
/// | `MsetexCommand` | MSETEX |
/// | `IncrexCommand`, `IncrexOptions`, `CounterType` | INCREX; its options; its integer and float arithmetic |
@NullMarked
package io.redisreplicaset.datanode.command.family.strings;

import org.jspecify.annotations.NullMarked;
