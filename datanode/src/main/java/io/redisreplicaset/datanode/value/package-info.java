/// What keys hold: lists, sets, hashes, sorted sets and streams, each a class with all that changes, copies, moves and
/// frees it. (Strings lie in the records of their keys: see `keyspace`.)
///
/// | file | duty |
/// |---|---|
/// | [ListValue], [SetValue], [HashValue], [SortedSetValue], [StreamValue] | the types |
/// | [Compound] | what they have in common: growing out of a row, copying, freeing and moving in slices |
/// | [ElementWalk] | all elements of a value, now or in a snapshot: for dumps, copies and digests |
/// | [StoredBytes] | an element or a string where it lies, to be read in parts |
/// | [Encoding] | how a value is kept, and what clients are told of it |
/// | [PackingLimits] | up to where a value is packed |
/// | [Place] | a place in the order of a sorted set |
/// | [ValueParts] | what all values share |
/// | `ElementTable`, `ElementRecord` | the elements of large values, found by their bytes |
/// | [StreamId], [StreamEntries], [StreamTrim] | the name of an entry; going through entries; which ones go |
/// | [ConsumerGroup] | a group of consumers that read a stream, and what they have not acknowledged |
/// | [StreamReader], [GroupReader], [ConsumerReader], [PendingEntry], [StreamRow] | the same, now or in a snapshot |
/// | [StreamFiller] | a stream out of a dump |
/// | `StreamRows`, `StreamRowCheck`, `GroupCompaction` | how entries lie in memory; rows of others; moving a group |
/// | `OptionalTree`, `RecordIterator`, `Named` | trees that are there only while they are needed; records with names |
/// | `ExpiringFields`, `FieldDraws` | hashes of which fields expire; drawing among the fields that are not over |
/// | `NumberRow`, `PackedScore` | a small set of numbers; the score of a packed member |
///
/// The objects are light views of bytes, as those of `structure`, of which they are made. Whoever changes a value
/// removes the key when it is empty: a key without elements does not exist, but for a stream.
///
/// A type's digest and its form in a dump are not in its class: they are made of an [ElementWalk], which the snapshot's
/// thread may hold, while only the owner may hold a [Compound]. To add a type, add its [Encoding] and follow the
/// compiler to the switches that have no `default`: [Compound], [ElementWalk], `DatasetDigest` in `keyspace`,
/// `CommandWriter` in `persistence.aof`, and `ValueFormats` in `persistence.rdb`, whose `FilledValue` makes one of a
/// dump. A key's record has room for 16 encodings, and 15 are taken.
@NullMarked
package io.redisreplicaset.datanode.value;

import org.jspecify.annotations.NullMarked;
