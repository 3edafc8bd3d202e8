/// Text formats that several packages share. [Table] aligns rows in columns, and [Digests] computes hashes in hex.
@NullMarked
package io.redisreplicaset.operator.text;

import org.jspecify.annotations.NullMarked;
