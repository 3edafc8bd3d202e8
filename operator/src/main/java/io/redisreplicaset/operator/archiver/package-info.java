/// The commands that write a continuous archive and restore from it. Like backups they run in separate pods, so neither
/// the operator nor a data node has the bucket's credentials. See `docs/development/archive.md`.
///
/// ```
///   master ══ stream ══► StreamCopier ─► SegmentWriter ─► Spool ─► SegmentUploader ─► log/, flushes/
///   replica ── RDB ────► StreamUpkeep ──────────────────────────────────────────────► bases/
///   all masters ─ CUT ─► CutTaker ─► CutPublisher ──────────────────────────────────► cuts/
///
///   store ─► RestoreTarget ─► ArchiveRestore ─► AofAssembler ─► the AOF of a new set's first data node
/// ```
///
/// An archiver keeps no state outside the store. It may be killed at any point, and two may run at once.
///
/// | file | duty |
/// |---|---|
/// | [ArchiveCommand], `ReportServer` | the command line; serves the report or a restore's progress to the operator |
/// | `Archiver`, `ArchivedStream` | the threads of one set; the state of one replication stream |
/// | `Worker`, `Problems` | repeats a step after failures; their latest messages |
/// | `SetNodes` | finds the master and a replica |
/// | `StreamCopier`, `CommandScanner` | reads the stream from the master; splits it into commands |
/// | `StreamStart` | the handshake with a data node |
/// | `SegmentWriter`, `Spool` | cuts the stream into segments with time marks; holds them until their upload |
/// | `SegmentUploader`, `FastGzip` | compresses and uploads them in order |
/// | `StreamUpkeep` | takes bases, and applies the retention |
/// | `CutTaker`, `CutPublisher` | takes a consistent cut of all shards; writes it once it can be restored |
/// | `HoldRound` | the order in which a cut pauses the masters |
/// | `ArchiveDirectory`, `StreamDirectory` | the files of one set; of one stream |
/// | `ArchiveContents` | a listing of one archive, with its windows and flushes |
/// | `RestoreTarget` | finds the archive and the replay for a time, a flush or the latest point |
/// | `ArchiveRestore`, `AofAssembler`, `RdbHeader` | downloads a replay; writes its commands; reads an aux field |
@NullMarked
package io.redisreplicaset.operator.archiver;

import org.jspecify.annotations.NullMarked;
