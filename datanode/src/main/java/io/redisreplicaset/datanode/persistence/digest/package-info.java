/// Digests of the data set, by which members are compared with each other, and restored data with its original.
///
/// Start with [DigestWriter].
@NullMarked
package io.redisreplicaset.datanode.persistence.digest;

import org.jspecify.annotations.NullMarked;
