/// The collection types: lists, sets, hashes, sorted sets and streams. Each class modifies, copies, defragments and
/// frees its type. (Strings are stored in their key's record: see `keyspace`.)
///
/// Start with [ListValue], [SetValue], [HashValue], [SortedSetValue] and [StreamValue].
///
/// These objects are lightweight views of off-heap bytes, built on those of `structure`. A caller that empties a value
/// must delete its key; only streams may be empty.
///
/// A type's digest and RDB format are outside its class. They use an [ElementIterator], which the snapshot thread may
/// hold, whereas a [CollectionValue] is for the main thread only. To add a type, add its [Encoding] and follow the
/// compiler to the switches without `default`: [CollectionValue], [ElementIterator], `DatasetDigest` in `keyspace`,
/// `CommandWriter` in `persistence.aof`, and `ValueFormats` in `persistence.rdb`, where `CollectionBuilder` builds
/// values from an RDB. A key's record can distinguish 16 encodings, and 15 are in use.
@NullMarked
package io.redisreplicaset.datanode.value;

import org.jspecify.annotations.NullMarked;
