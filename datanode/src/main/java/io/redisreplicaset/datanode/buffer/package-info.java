/// Large values on their way between sockets, the store, the replication stream and the AOF, without heap copies.
///
/// ```
///   socket --> SharedBytes --+--> the key's value --> replies to GET
///                            +--> replication stream
///                            '--> AOF
/// ```
///
/// | file | responsibility |
/// |---|---|
/// | [SharedBytes] | reference-counted bytes outside the heap |
/// | [BufferMemory] | where large requests, replies and changes get such bytes |
/// | [ByteSink], [Chunks] | a consumer of both kinds of bytes; one that keeps them |
/// | [Spill] | disk space for chunks |
@NullMarked
package io.redisreplicaset.datanode.buffer;

import org.jspecify.annotations.NullMarked;
