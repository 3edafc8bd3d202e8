/// Redis's RDB format, used in `dump.rdb` and in a full sync.
///
/// ```
///   "REDIS" version
///   aux fields                         redis-ver, repl-id, repl-offset, …
///   function libraries
///   { database n, its sizes
///     { [expiry time] type key value } }
///   end, checksum
/// ```
/// [io.redisreplicaset.datanode.persistence.rdb.DumpPayload] serializes a single value for DUMP and RESTORE;
/// [io.redisreplicaset.datanode.persistence.rdb.LibrariesPayload] serializes function libraries.
///
/// This package does no I/O: the caller owns the file or socket and decides how much to process at a time. Reading and
/// writing are incremental, so that a huge value does not stall clients. Not thread-safe.
///
/// Input comes from peers and disks, so every length is validated before memory is allocated. Input that cannot be
/// loaded is rejected with its offset: [io.redisreplicaset.datanode.persistence.rdb.RdbFormatException].
///
/// | file | duty |
/// |---|---|
/// | [RdbReader], [RdbVisitor] | parses a snapshot; receives its content |
/// | [KeyWriter] | the output format interface that a snapshot job uses |
/// | [RdbWriter], `ValueContinuation` | writes a snapshot; the unwritten remainder of a large value |
/// | [DumpPayload], [LibrariesPayload] | the payloads of DUMP and FUNCTION DUMP |
/// | [RdbFormatException] | corrupt or unsupported input |
///
/// | bytes | duty |
/// |---|---|
/// | `RdbInput`, `RdbOutput` | incremental tokenizer; token encoder |
/// | [RdbString] | a string, or a chunk of a long one |
/// | `RdbOpcode`, `RdbType` | opcodes; value type bytes |
/// | `Lzf`, `LzfDecompressor` | string compression; incremental decompression |
/// | `Crc64` | the checksum |
///
/// | records | duty |
/// |---|---|
/// | `RdbRecord` | parses the data after an opcode or type byte |
/// | `EntryRecord` | a key with its value |
/// | `AuxRecord` | an aux field |
/// | `ModuleRecord`, `KeyMetadataRecord`, `ModuleValues` | skip what modules have written |
/// | `ArrayRecord` | skips an array |
/// | `StreamProducersRecord`, [IdempotencyRecord] | a stream's IDMP state: in Redis's format; in this server's |
/// | `LibraryRecord`, `NumbersRecord` | a function library; a fixed count of numbers |
///
/// | values | duty |
/// |---|---|
/// | `ValueFormats` | maps each value type to its decoder and encoder |
/// | `ValueDecoder`, `CountedDecoder` | base classes of all decoders, and of those that read an element count |
/// | `CollectionContinuation` | base class of collection encoders; writes long elements in chunks |
/// | [CollectionBuilder], [StreamBuilder] | build a collection or a stream during loading |
/// | `StringFormat`, `ElementsFormat` | strings; collections in the plain encoding |
/// | `QuicklistFormat`, `ExpiringHashFormat` | quicklists; hashes with field TTLs |
/// | `StreamFormat`, `StreamDecoder`, [StreamNodeValidator] | write, read and validate streams |
/// | `CompactEncodingFormat`, `CompactEncodingReader` | compact encodings: decoder and element iterator |
/// | `CheckedByteReader` | bounds-checked reads of a compact encoding |
/// | `ListpackDecoder`, `ZiplistDecoder` | listpacks (since Redis 7.0); ziplists (up to 6.2) |
/// | `ZipmapDecoder`, `IntsetDecoder` | zipmaps (small hashes before Redis 2.6); intsets |
@NullMarked
package io.redisreplicaset.datanode.persistence.rdb;

import org.jspecify.annotations.NullMarked;
