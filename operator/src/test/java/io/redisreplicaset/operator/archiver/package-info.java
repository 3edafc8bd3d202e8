/// Tests of the archiver and the restore, and their fixtures.
@NullMarked
package io.redisreplicaset.operator.archiver;

import org.jspecify.annotations.NullMarked;
