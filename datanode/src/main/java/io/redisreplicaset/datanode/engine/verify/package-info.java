/// A member's part in `kubectl rrs verify` and in restore tests: a digest of its data at a replication offset that the
/// master chooses. See `docs/development/node-protocol.md`.
///
/// Start with [VerifyCommand] and [LoadAudit].
@NullMarked
package io.redisreplicaset.datanode.engine.verify;

import org.jspecify.annotations.NullMarked;
