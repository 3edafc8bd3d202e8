/// The data: numbered databases of keys, values and expiry times, in [io.redisreplicaset.datanode.memory.Memory]
/// and not in Java objects.
///
/// | file | duty |
/// |---|---|
/// | [Keyspace] | all databases: emptying, trading and replacing them whole |
/// | [Database] | one of them: its keys, whatever their type |
/// | [Strings] | changes to strings |
/// | [Prefetch] | keys that will be asked for soon, on their way into the processor's cache |
/// | [NewStrings] | many new keys at once |
/// | [ArrivingString] | a long string that comes in parts |
/// | [StoredKey], [StoredString] | a key, and the string that it holds: as they are, or as they were |
/// | [KeySample] | random draws from the keys that expire, and from the hashes with expiring fields |
/// | [KeyspaceReader], [DatabaseReader] | all keys, now or in a snapshot: for dumps, copies and digests |
/// | [DatasetDigest] | DEBUG DIGEST |
/// | [AccessClock] | when or how often a key was used |
/// | `KeyRecord`, `Records` | how a key lies in memory; making, changing and freeing that |
/// | [EvictionPolicy], [EvictionPool] | which keys go when memory is spent |
/// | `KeyMark` | a key that is remembered without its name |
/// | `Provision` | memory for a command, before it changes anything |
/// | `Remains`, `Compaction` | freeing and moving much memory in slices |
/// | `KeyViews`, `KeyspaceParts` | objects that are used again and again; what databases share |
/// | `HashNotes` | where a hash with expiring fields stands in its database's list of such hashes |
///
/// One thread owns it all; nothing here locks. No protocol and no I/O: time is an argument. Another thread reads
/// the keys of an instant by a [io.redisreplicaset.datanode.memory.View], with the same classes that read them
/// now.
///
/// A command finds a [StoredKey], asks it and its value, and hands it back to [Database] for a change. It never
/// sees where anything lies, and need not: what a change moves, the [StoredKey] follows.
@NullMarked
package io.redisreplicaset.datanode.keyspace;

import org.jspecify.annotations.NullMarked;
