/// The backlog on disk, and the replicas' positions in it. `docs/replication.md` has the overview.
///
/// ```
///   disk     [ segment ][ segment ][ segment ]
///   memory                             [ ReplicationStream ] <- writes
///                 ^                                  ^
///           BacklogReader                      BacklogReader
/// ```
///
/// Start with [Backlog].
@NullMarked
package io.redisreplicaset.datanode.replication.backlog;

import org.jspecify.annotations.NullMarked;
