/// Text formats that several packages share. [Table] aligns rows in columns, and [Digests] computes hashes in hex.
/// [Pasted] and [StoreRoot] clean values and paths as people paste them.
@NullMarked
package io.redisreplicaset.operator.text;

import org.jspecify.annotations.NullMarked;
