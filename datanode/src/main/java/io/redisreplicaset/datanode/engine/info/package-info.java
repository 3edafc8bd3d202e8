/// The INFO command's report.
///
/// Start with [InfoReport].
@NullMarked
package io.redisreplicaset.datanode.engine.info;

import org.jspecify.annotations.NullMarked;
