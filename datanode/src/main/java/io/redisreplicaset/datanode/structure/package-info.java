/// What all values are made of, in [io.redisreplicaset.datanode.memory.Memory].
///
/// | block | what it is | what it makes |
/// |---|---|---|
/// | [Packed] | a row in one piece, as Redis's listpack | small collections; the leaves of lists and streams |
/// | [Table] | a hash table that grows by one bucket at a time | the keyspace; big hashes and sets |
/// | [Tree] | a counted B+ tree | sorted sets by score, lists by position, streams by id |
///
/// | around them | |
/// |---|---|
/// | [PackedElements], [PackedCheck] | elements on their way into a row; rows that somebody else has made |
/// | [KeyLayout], [KeyHash] | where a record has its key, and how keys are hashed |
/// | [PackedReader], [TableWalk], [TreeWalk] | all that a block holds, now or in a snapshot: dumps, copies, digests |
/// | [TreeCursor], [Order] | a place in a tree, that survives changes; how a place is found by order |
/// | [TreeEnd] | the short way to the first or last entry of a tree |
/// | [Places] | references to draw samples from: the keys that expire |
/// | [Databases] | tables by number: SELECT, SWAPDB, FLUSHDB |
/// | `ArrayReader` | a row that is not in the memory yet |
/// | `Buckets`, `NodeLayout`, `PackedElement` | how tables, trees and rows lie in memory |
/// | `Chain` | one chain of a table's buckets: to find a record there, to add and remove one |
/// | `TreePath`, `Extents` | the way down a tree, where it changes; arrays that grow without moving |
///
/// The objects here are light views of bytes: a command makes one for a root that it finds in a record, and drops
/// it. Each block announces its changes to the memory, and knows nothing else of snapshots. What can be refused for
/// want of memory is refused before anything has changed, if the command has asked
/// [io.redisreplicaset.datanode.memory.Memory#prepare] for what it needs.
@NullMarked
package io.redisreplicaset.datanode.structure;

import org.jspecify.annotations.NullMarked;
