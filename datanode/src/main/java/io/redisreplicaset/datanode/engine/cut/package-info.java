/// A shard's part in the backup of a sharded set. See `docs/development/shard-protocol.md`.
///
/// | file | what |
/// |---|---|
/// | [CutCommand] | `REPLICASET CUT`, and the reservation of the next snapshot |
/// | `CutPause`, [ShardMaster] | decides when writes pause and whether a pause counts; its view of the data node |
/// | `RationedLease` | bounds how long and how often a backup Job may pause or reserve |
@NullMarked
package io.redisreplicaset.datanode.engine.cut;

import org.jspecify.annotations.NullMarked;
