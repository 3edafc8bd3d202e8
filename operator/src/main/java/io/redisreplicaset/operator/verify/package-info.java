/// Whether the replicas have the master's data: compares the digests that the members took at one replication offset,
/// and decides which members are mismatched. Pure. It repairs nothing.
///
/// Start with [Comparison].
@NullMarked
package io.redisreplicaset.operator.verify;

import org.jspecify.annotations.NullMarked;
