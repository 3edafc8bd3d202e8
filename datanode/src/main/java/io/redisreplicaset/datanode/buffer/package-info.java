/// Large values on their way between sockets, the store, the replication stream and the AOF, without heap copies.
///
/// ```
///   socket --> SharedBytes --+--> the key's value --> replies to GET
///                            +--> replication stream
///                            '--> AOF
/// ```
///
/// Start with [SharedBytes] and [Chunks].
@NullMarked
package io.redisreplicaset.datanode.buffer;

import org.jspecify.annotations.NullMarked;
