/// HyperLogLog commands, which estimate distinct elements in at most 12 KB: PFADD, PFCOUNT and PFMERGE.
///
/// [HyperLogLog] implements the algorithm and the format, independently of the keyspace.
///
/// Start with [HyperLogLogCommands].
@NullMarked
package io.redisreplicaset.datanode.command.family.hyperloglog;

import org.jspecify.annotations.NullMarked;
