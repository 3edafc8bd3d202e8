/// A small blocking RESP2 client for data nodes, and the parser of their status reply.
///
/// The wire protocol (`docs/development/node-protocol.md`) is the only contract, so one operator works with older and
/// newer nodes: unknown fields are ignored, and missing ones are reported. Every call has a timeout, after which the
/// connection must be closed, since the reply may still arrive.
///
/// A set's owner chooses which program answers. So [RespReader] bounds the size of a reply, [ReplyBudget] that of all
/// replies of a namespace, and [SocketDeadline] the time of a call.
///
/// Start with [NodeConnection].
@NullMarked
package io.redisreplicaset.operator.node;

import org.jspecify.annotations.NullMarked;
