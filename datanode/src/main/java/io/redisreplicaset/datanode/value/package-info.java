/// The collection types: lists, sets, hashes, sorted sets and streams. Each class modifies, copies, defragments and
/// frees its type. (Strings are stored in their key's record: see `keyspace`.)
///
/// Start with [ListValue], [SetValue], [HashValue], [SortedSetValue] and [StreamValue].
///
/// These objects are lightweight views of off-heap bytes, built on those of `structure`. A caller that empties a value
/// must delete its key; only streams may be empty.
///
/// A type's digest and RDB format are outside its class. They use an [ElementIterator], which the snapshot thread may
/// hold, whereas a [CollectionValue] is for the main thread only.
///
/// All 16 codes of [Encoding] are in use. Any further type, such as JSON, is an [ExtendedType] in a package under
/// `type`. Its values subclass [ExtendedValue], and [ExtendedTypes] finds the type by a value's first byte.
@NullMarked
package io.redisreplicaset.datanode.value;

import org.jspecify.annotations.NullMarked;
