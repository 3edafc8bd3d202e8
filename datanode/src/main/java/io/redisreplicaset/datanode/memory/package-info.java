/// Off-heap memory for the data set: an allocator, and copy-on-write snapshots without fork.
///
/// The garbage collector never scans this memory, so pauses do not grow with the data. Only the main thread writes.
/// Other threads read a point-in-time [SnapshotView] while the main thread keeps running.
///
/// # Addresses, references, allocations
///
/// ```
///     span 0: roots | span 1: 48-byte slots | span 2: 512-byte slots | ... | a run of 5 spans | uncommitted ...
/// ```
///
/// The reservation is one [java.lang.foreign.MemorySegment] with its true bounds; an access outside of them is an
/// exception. Addresses must be *committed* (made accessible) before use: all at once if that is free, in steps under
/// strict overcommit accounting. A page costs memory from its first write on, and is returned to the OS between
/// event-loop iterations once its span is free. An allocation is identified by its *reference*, an unsigned `int`
/// offset in units of 8 bytes (16 above 32 GiB); 0 is null. Allocator metadata is stored separately, so freeing does
/// not write to the data.
///
/// # Accounting
///
/// ```
///     | data   | run padding  | fragmentation and copy-on-write  | free pages | addresses without pages |
///     '- used -'              |                                  |            |                         |
///     '------ compacted ------'                                  |            |                         |
///     '------------------------- taken --------------------------'            |                         |
///     '------------------------------ resident -------------------------------'                         |
///     '------------------------------------------- capacity --------------------------------------------'
/// ```
/// [Memory#prepare] reserves address space; [Memory#affords] checks the process's memory limit.
///
/// # Rules for code that modifies data
///
/// 1. Call [Memory#willWrite] before old bytes change; a new allocation needs none.
/// 2. Reserve memory before the first change: the engine [prepares][Memory#prepare] for the request's size, and a
///    command that needs more must reserve it.
/// 3. Keep no reference beyond a command, since defragmentation moves allocations, and let defragmentation reach each
///    new kind of allocation.
///
/// Tests run on `CheckedMemory`, which fails at a change that was not announced and at a read of a freed allocation.
/// `SnapshotProtocolIT` breaks the protocol below on purpose, by replacing lines of this package: if you edit one of
/// those lines, update that test too.
///
/// # Snapshots
///
/// The main thread begins a snapshot between two commands, at a cost that does not depend on the data. From then on it
/// saves a copy of each block, its *image*, before first modifying it (copy-on-write). New allocations come from spans
/// that were free at the beginning, so mostly hash table blocks are copied, and few value blocks. The directory holds a
/// long for each block: the number of the snapshot that copied it, and the location of the image; the entry of block 0,
/// which holds no data, is the number of the snapshot that runs, or 0.
///
/// ```
///     writer changes a block: copy the block to its image
///                             releaseFence                       (1) the image is whole before it can be found
///                             directory[block] = snapshot, image
///                             releaseFence                       (2) it can be found before the block changes
///                             change the block
///
///     writer ends a snapshot: directory[0] = 0
///                             releaseFence                       (3) known before blocks change without images
///                             use images and freed allocations for other things
///
///     view reads:             copy the bytes out of the block
///                             acquireFence                       (4) these reads come before the checks
///                             directory[block] names an earlier snapshot, and directory[0] this one?
///                                 the bytes are those of the snapshot
///                             directory[block] names this one?
///                                 acquireFence                   (5) the entry first, then what it leads to
///                                 copy them out of the image; acquireFence; check directory[0] again
///                             directory[block] names a later one?
///                                 this snapshot has ended        (6)
/// ```
///
/// **Why this is correct, also on ARM**, which reorders reads with reads and writes with writes. Say the view copied a
/// byte that the main thread wrote after it had saved the block's image. The write comes after fence (2), the read
/// before fence (4). A release fence before a write and an acquire fence after a read that sees it order what is before
/// the one ahead of what is after the other (C++ memory model, [atomics.fences]; on ARMv8 both are a `dmb`, and a write
/// that one other core sees is seen by all). So the check sees the entry, and the copy is thrown away. In the same way
/// fences (1) and (5) ensure that the image is complete, and (3) and (4) make sure that a view never returns bytes
/// written after its snapshot had ended: it throws [SnapshotEndedException] instead. Entries are written and read as
/// aligned longs in opaque mode, so neither is torn. All else may be torn, and is only used once it has passed the
/// check: a view never follows a reference or a length that it has not checked.
///
/// No fence stands between the view's reads of `directory[block]` and `directory[0]`, so ARM may do the second one
/// first. By the time of the other read, the next snapshot may have written over the block's entry. Snapshots are
/// numbered upwards, so rule (6) notices that from the entry alone.
///
/// The view must be published safely, as by a queue or a thread start, so that the reader sees the directory's initial
/// contents.
///
/// # Platforms
///
/// Tests run on Linux on x86-64. The statements about ARM and old kernels are reasoned, not tested.
///
/// | system | what happens |
/// |---|---|
/// | Linux, any overcommit mode | as above; a failed commit throws [MemoryRefusedException] |
/// | kernels of any age | only `mmap`, `mprotect`, `munmap` and `madvise(DONTNEED)` are needed |
/// | kernels since 5.14 | above 64 MiB of data up to 8 MiB of pages are prefaulted, as huge pages if enabled |
/// | pages of 4, 16 and 64 KiB | a span is a whole number of pages; larger ones are rejected at startup |
/// | more than 32 GiB | references count 16 bytes; more than 64 GiB are rejected at startup |
/// | other systems | an ordinary arena, which is resident as a whole |
/// | containers | [Memory#limitOfSystem] is the minimum of the machine's memory and the cgroup limits |
/// | `LargeElements` | tracks the largest element of any collection |
@NullMarked
package io.redisreplicaset.datanode.memory;

import org.jspecify.annotations.NullMarked;
