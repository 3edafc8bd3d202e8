/// A shard's part in the backup of a sharded set. See `docs/development/shard-protocol.md`.
///
/// Start with [CutCommand].
@NullMarked
package io.redisreplicaset.datanode.engine.cut;

import org.jspecify.annotations.NullMarked;
