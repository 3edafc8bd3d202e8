/// Parses and encodes RESP2 and RESP3, with limits on everything that a hostile peer controls.
///
/// Works on byte arrays and owns no socket. [io.redisreplicaset.datanode.resp.RequestParser] is incremental: given the
/// input so far, it reports how much of it forms a complete request. Nothing here is thread-safe.
///
/// @see <a href="https://redis.io/docs/latest/develop/reference/protocol-spec/">Redis serialization protocol</a>
///
/// Start with [RequestParser] and [RespWriter].
@NullMarked
package io.redisreplicaset.datanode.resp;

import org.jspecify.annotations.NullMarked;
