/// Tests of the archive format, and of what it can restore.
@NullMarked
package io.redisreplicaset.operator.archive;

import org.jspecify.annotations.NullMarked;
