/// Black-box tests of a data node. They use only its process, its connections and its log.
@NullMarked
package io.redisreplicaset.datanode.wire;

import org.jspecify.annotations.NullMarked;
