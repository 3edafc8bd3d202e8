/// `rrs-node --check`: lists what would not carry over from a snapshot or a running server, before a migration. It
/// starts no data node and uses blocking I/O.
///
/// Start with [CheckCommand].
@NullMarked
package io.redisreplicaset.datanode.check;

import org.jspecify.annotations.NullMarked;
