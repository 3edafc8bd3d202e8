/// The format of a continuous archive, and what can be restored from it. Pure. See `docs/development/archive.md`.
///
/// An archive has no index. The names of its files say which part of which replication stream each one holds, so a
/// listing shows exactly what is there.
///
/// | file | duty |
/// |---|---|
/// | [Segment], [Base], [Flush], [Cut] | the four kinds of file, and their names |
/// | [StreamPosition] | an offset in the stream of one replication id |
/// | [Timeline], [Replay] | what one stream's files can restore; the files for one target |
/// | [CutTimeline] | the times to which all shards can be restored together |
/// | [Window], [Windows] | restorable times |
/// | [FlushGroup] | a flush as users see it, on one or several shards |
/// | [BasePolicy], [Expiry] | when a new base is due; which files retention may delete |
/// | [RestoredPoint], [ArchiveText] | the result of a restore; windows and flushes as tables |
/// | [ArchiveReport], [ArchiveHealth] | what the archiver reports; the set's status that follows from it |
@NullMarked
package io.redisreplicaset.operator.archive;

import org.jspecify.annotations.NullMarked;
