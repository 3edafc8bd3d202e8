/// Frees memory: TTL expiry, eviction, lazy free and defragmentation.
///
/// Start with [Expiry] and [Eviction].
@NullMarked
package io.redisreplicaset.datanode.engine.expiry;

import org.jspecify.annotations.NullMarked;
