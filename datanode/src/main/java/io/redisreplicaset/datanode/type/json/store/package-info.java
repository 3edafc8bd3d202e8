/// JSON documents off the heap.
///
/// [JsonReader] turns text into a [JsonInput], which becomes a [JsonDocument] or a part of one. [JsonNode] reads a
/// value in place, [JsonEdits] changes documents, and [JsonPrinter] turns a value into text again. None of them builds
/// a tree on the heap.
///
/// # Layout
///
/// A value is a tag byte and its content ([Packed]). Up to 8 KiB, a string, array or object is *inline*: its content
/// follows its length, so a reader can skip it. A small document is one inline value in one allocation, a [Block].
///
/// A larger value, or a container with too many entries to scan, is a *tree* ([ChunkTree]). In its place stands a
/// reference to a counted B+ tree of *chunks*, which are blocks too. Their entries may be inline values or trees again.
///
/// ```
///     key -> block: {"id":7,"users":*}
///                                   '-> header -> chunks: 0 -> block: "ann":{"age":31},"bob":{"log":*},...
///                                          |             32 -> block: "zoe":{"age":5},...           '-> header ...
///                                          '----> index: (hash of "ann", 0), (hash of "zoe", 32), ...
/// ```
///
/// An array's element is found by position. An object's members are in insertion order, and a [MemberIndex] leads from
/// a name to its chunk. So reading or changing a value scans one block per tree on the way, and rewrites one block,
/// whatever the size of the document.
///
/// An inline value that outgrows its limits becomes a tree, and a chunk that outgrows its own is split. A tree becomes
/// inline again only when it is emptied. The layout thus depends on the history of edits, but nothing that is printed,
/// saved or replicated depends on the layout.
///
/// Each tree's header has its [Extent]: its memory and the length of its text, including the trees within it. Edits
/// keep that up to date. So MEMORY USAGE needs no traversal, and neither do the reservation for a copy or the check
/// that a document still fits in one RDB string.
///
/// # Threads
///
/// The snapshot thread may print and iterate nodes from [JsonNode#ofDocument]. All else is for the main thread.
@NullMarked
package io.redisreplicaset.datanode.type.json.store;

import org.jspecify.annotations.NullMarked;
