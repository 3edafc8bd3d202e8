/// Bloom filters, bit for bit as in RedisBloom 8.8. The user guide is `docs/bloom.md`.
///
/// A filter is a chain of *sub-filters*, each with a bitmap. Items go into the last one. When that is full, a scaling
/// filter appends a larger one with half the error rate.
///
/// ```
///     root: | options | sub-filter 0 | sub-filter 1 | ...           FilterReader, BloomFilter
///                            |              |
///                         segment       directory                   Bitmap, BitmapBuilder
///                                        /   |   \
///                                    segments of 32 KiB
/// ```
///
/// | topic | classes |
/// |---|---|
/// | wiring | [BloomType] |
/// | sizes and hashes | [Shape], [ItemHash] |
/// | commands | [BloomCommands] defines them; [AddCommands], [QueryCommands] and [ChunkCommands] run them |
/// | creating and growing | [FilterOptions], [FilterFootprint], [FilterAllocation], [Insertion] |
/// | RDB | [FilterFields], [FilterDecoder], [FilterLoader] |
/// | plain AOF, slot migration | [FilterHeader], [FilterChunks] |
/// | imports | [FilterDefaults], [SourceDefaults] |
///
/// # Replication
///
/// Adding an item has the same effect on every server, so it is replicated verbatim. Creating a filter depends on the
/// `bf-*` directives, so it is replicated as `BF.LOADCHUNK` with the new filter's header. Only RedisBloom's own stream
/// creates filters without their parameters: [FilterDefaults] says which ones they get.
@NullMarked
package io.redisreplicaset.datanode.type.bloom;

import org.jspecify.annotations.NullMarked;
