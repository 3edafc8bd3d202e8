/// The off-heap data structures behind all values, stored in [io.redisreplicaset.datanode.memory.Memory].
///
/// | structure | description | used for |
/// |---|---|---|
/// | [Listpack] | Redis's listpack, in one allocation | small collections; the leaves of lists and streams |
/// | [LinearHashTable] | a hash table that grows by one bucket at a time | the keyspace; big hashes and sets |
/// | [CountedBTree] | a counted B+ tree | sorted sets by score, lists by position, streams by id |
///
/// | supporting class | responsibility |
/// |---|---|
/// | [ListpackBatch] | a batch of elements to insert |
/// | [KeyLayout], [KeyHash] | locates the key in a record; hashes keys |
/// | [ListpackReader], [TableIterator], [TreeIterator] | iteration over live or snapshot data |
/// | [TreeCursor], [SeekPredicate] | a tree position that survives changes; a search predicate |
/// | [TableCopier], [TableLoader], [TreeAppender] | fill a new table or tree in bulk, for COPY |
/// | [TreeEnd] | fast access to the first or last entry of a tree |
/// | [SamplingIndex] | an array of references for sampling keys with a TTL |
/// | [Databases] | tables by number: SELECT, SWAPDB, FLUSHDB |
/// | `Buckets`, `NodeLayout`, `ListpackEntry` | memory layout of tables, trees and listpacks |
/// | `BucketChain` | lookup, insertion and removal in one bucket chain |
/// | `TreePath`, `Extents` | a root-to-leaf path and its updates; arrays that grow without moving |
///
/// These objects are lightweight views: a command creates one for a root reference in a record, then discards it. Their
/// only part in snapshots is to declare each write beforehand, for copy-on-write. Running out of memory causes no
/// partial change, provided that the command has reserved its needs with
/// [io.redisreplicaset.datanode.memory.Memory#prepare].
@NullMarked
package io.redisreplicaset.datanode.structure;

import org.jspecify.annotations.NullMarked;
