/// The Java heap, which holds connections, requests, replies and scripts, but no keys.
///
/// | file | responsibility |
/// |---|---|
/// | [JavaHeap] | measures the heap, forces GCs, and limits their combined pauses |
/// | [GcBackoff] | limits the GCs of a caller that keeps asking for memory that is not there |
/// | [HeapSize] | how far the heap may grow |
@NullMarked
package io.redisreplicaset.datanode.heap;

import org.jspecify.annotations.NullMarked;
