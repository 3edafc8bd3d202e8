/// A member's part in `kubectl rrs verify`: a digest of its data at a replication offset that the master chooses. See
/// `docs/development/node-protocol.md`.
///
/// Start with [VerifyCommand].
@NullMarked
package io.redisreplicaset.datanode.engine.verify;

import org.jspecify.annotations.NullMarked;
