/// The collection types: lists, sets, hashes, sorted sets and streams. Each class modifies, copies, defragments and
/// frees its type. (Strings are stored in their key's record: see `keyspace`.)
///
/// | file | responsibility |
/// |---|---|
/// | [ListValue], [SetValue], [HashValue], [SortedSetValue], [StreamValue] | the types |
/// | [CollectionValue] | their base class: encoding changes, copying, incremental freeing and defragmentation |
/// | [ElementIterator] | iterates over live or snapshot elements, for RDB, copies and digests |
/// | [StoredBytes] | a zero-copy view of an element or string |
/// | [Encoding] | internal encodings and their names in OBJECT ENCODING |
/// | [EncodingLimits] | size limits of the compact encodings |
/// | [RangeBound] | a range bound in a sorted set |
/// | [ValueParts] | dependencies shared by all values |
/// | `ElementTable`, `ElementRecord` | the hash table of a large collection; one element in it |
/// | [StreamId], [StreamEntries], [StreamTrim] | an entry id; entry iteration; trimming rules |
/// | [ConsumerGroup] | a consumer group and its pending entries list (PEL) |
/// | [StreamReader], [GroupReader], [ConsumerReader], [PendingEntry], [StreamNode] | read-only views of streams |
/// | [IdempotencyTable], [IdempotencyReader] | a stream's idempotent IDs; their read-only view |
/// | [IdempotentId], [IdempotencyHeader] | one such ID; the limits and counters |
/// | [StreamRestorer] | restores a stream from an RDB |
/// | `StreamNodeTree`, `GroupCompaction` | stream nodes; group defragmentation |
/// | `OptionalTree`, `RecordIterator`, `NamedRecordLayout` | lazily allocated trees; their iterator; named records |
/// | `ExpiringFields`, `RandomFieldSampler` | hashes with field TTLs; random sampling of unexpired fields |
/// | `Intset`, `PackedScore` | the intset encoding; a score in a listpack |
/// | [ListNodeIterator] | reads a large list one listpack at a time |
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
