/// The off-heap data structures behind all values, stored in [io.redisreplicaset.datanode.memory.Memory].
///
/// | structure | description | used for |
/// |---|---|---|
/// | [Listpack] | Redis's listpack, in one allocation | small collections; the leaves of lists and streams |
/// | [LinearHashTable] | a hash table that grows by one bucket at a time | the keyspace; big hashes and sets |
/// | [CountedBTree] | a counted B+ tree | sorted sets by score, lists by position, streams by id |
///
/// Start with [ListpackBatch].
///
/// These objects are lightweight views: a command creates one for a root reference in a record, then discards it. Their
/// only part in snapshots is to declare each write beforehand, for copy-on-write. Running out of memory causes no
/// partial change, provided that the command has reserved its needs with
/// [io.redisreplicaset.datanode.memory.Memory#prepare].
@NullMarked
package io.redisreplicaset.datanode.structure;

import org.jspecify.annotations.NullMarked;
