/// Server state that many components share.
@NullMarked
package io.redisreplicaset.datanode.engine.state;

import org.jspecify.annotations.NullMarked;
