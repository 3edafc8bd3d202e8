/// The snapshot format of Redis: what a `dump.rdb` holds, and what a full synchronisation sends.
///
/// ```
///   "REDIS" version
///   aux facts                          redis-ver, repl-id, repl-offset, …
///   libraries of functions
///   { database n, its sizes
///     { [expiry time] type key value } }
///   end, checksum
/// ```
/// [io.redisreplicaset.datanode.persistence.rdb.ValuePayload] is one value by itself, for DUMP and RESTORE;
/// [io.redisreplicaset.datanode.persistence.rdb.LibrariesPayload] the same for functions.
///
/// Pure: bytes in, entries out, and the reverse; whoever calls owns the file or the socket, and decides how much is
/// done at a time. Both directions work in pieces, so that one huge value stalls nobody. Not for two threads at
/// once.
///
/// The bytes come from peers and from disks, so every length is checked before it costs memory, and what can't be
/// held is refused with its offset: [io.redisreplicaset.datanode.persistence.rdb.RdbFormatException].
///
/// | file | duty |
/// |---|---|
/// | [RdbReader], [RdbVisitor] | reads a snapshot; hears what it holds |
/// | [KeyWriter] | what a walk over the data needs of a format |
/// | [RdbWriter], `ValueRest` | writes one; what is left of a value too long to be written at once |
/// | [ValuePayload], [LibrariesPayload] | one value by itself; libraries of functions by themselves |
/// | [RdbFormatException] | the bytes are no snapshot that this node can hold |
///
/// | bytes | duty |
/// |---|---|
/// | `RdbInput`, `RdbOutput` | tokens out of bytes that arrive in pieces; tokens into a buffer |
/// | [RdbString] | a string, or a part of a long one |
/// | `RdbOpcode`, `RdbType` | the bytes between values; the byte that says what a value is |
/// | `Lzf`, `LzfUnpacking` | the compression of strings; the same undone in parts |
/// | `Crc64` | the checksum |
///
/// | records | duty |
/// |---|---|
/// | `RdbRecord` | what follows an opcode or a type |
/// | `EntryRecord` | a key with its value |
/// | `AuxRecord`, `ModuleAuxRecord` | a fact about the snapshot; what a module keeps beside the keys |
/// | `LibraryRecord`, `NumbersRecord` | a library of functions; a fixed count of numbers |
///
/// | values | duty |
/// |---|---|
/// | `ValueFormats` | which class reads and writes which kind of value |
/// | `ValueDecoder`, `CountedDecoder` | what all that read have in common; those that begin with a number of elements |
/// | `CompoundRest` | what all that write many elements have in common: long ones go in pieces |
/// | [FilledValue], [FilledStream] | a value that is being read; a stream that is |
/// | `StringFormat`, `ElementsFormat` | strings; values of many elements, one after the other |
/// | `QuicklistFormat`, `ExpiringHashFormat` | lists in many rows; hashes of which fields expire |
/// | `StreamFormat`, `StreamDecoder` | streams: written, and read |
/// | `RowFormat`, `ElementRow`, `RowBytes` | values packed into one string; such a string; its bytes |
/// | `ListpackRow`, `ZiplistRow` | such strings since Redis 7.0; up to 6.2 |
/// | `ZipmapRow`, `IntsetRow` | small hashes before Redis 2.6; sets of whole numbers |
@NullMarked
package io.redisreplicaset.datanode.persistence.rdb;

import org.jspecify.annotations.NullMarked;
