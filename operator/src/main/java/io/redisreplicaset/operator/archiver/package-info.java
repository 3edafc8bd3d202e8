/// The commands that write, verify, restore and remove a continuous archive. Like backups they run in separate pods, so
/// neither the operator nor a data node has the bucket's credentials. See `docs/development/archive.md`.
///
/// ```
///   master ══ stream ══► StreamCopier ─► SegmentWriter ─► Spool ─► SegmentUploader ─► log/, flushes/
///   replica ── RDB ────► StreamUpkeep ──────────────────────────────────────────────► bases/
///   all masters ─ CUT ─► CutTaker ─► CutPublisher ──────────────────────────────────► cuts/
///
///   store ─► RestoreTarget ─► ArchiveRestore ─► AofAssembler ─► the AOF of a new set's first data node
///   store ─► VerifyScope ───► CutVerifier, BaseVerifier, StreamVerifier ─► VerifyReport
/// ```
///
/// An archiver keeps no state outside the store. It may be killed at any point, and two may run at once.
///
/// Start with [ArchiveCommand].
@NullMarked
package io.redisreplicaset.operator.archiver;

import org.jspecify.annotations.NullMarked;
