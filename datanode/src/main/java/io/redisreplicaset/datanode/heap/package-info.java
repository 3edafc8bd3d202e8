/// The Java heap, which holds connections, requests, replies and scripts, but no keys.
///
/// Start with [JavaHeap].
@NullMarked
package io.redisreplicaset.datanode.heap;

import org.jspecify.annotations.NullMarked;
