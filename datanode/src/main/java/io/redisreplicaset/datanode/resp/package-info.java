/// Parses and encodes RESP2 and RESP3, with limits on everything that a hostile peer controls.
///
/// Works on byte arrays and owns no socket. [io.redisreplicaset.datanode.resp.RequestParser] is incremental: given the
/// input so far, it reports how much of it forms a complete request. Nothing here is thread-safe.
///
/// @see <a href="https://redis.io/docs/latest/develop/reference/protocol-spec/">Redis serialization protocol</a>
///
/// | file | duty |
/// |---|---|
/// | [RequestParser], [Request] | parses requests; one request |
/// | `OffHeapReceiver`, `OffHeapArgument` | receives large arguments off-heap; one such argument |
/// | [RequestBatch], [PrefetchHook] | parses pipelined requests ahead; the hook that prefetches for them |
/// | [LookAheadParser] | parses a replication stream or an AOF in such batches |
/// | [RespWriter], [RespOverflowException] | encodes replies; a reply that is too large |
/// | [MapWriter] | writes a map and counts its fields |
/// | [ReplyParser], [RespValue] | parses replies; one parsed reply |
/// | [RespLimits], [RespProtocolException] | input limits; a protocol violation |
/// | [ServerVersion] | the versions that the server reports to clients and scripts |
@NullMarked
package io.redisreplicaset.datanode.resp;

import org.jspecify.annotations.NullMarked;
