/// A small blocking RESP2 client for data nodes, and the parser of their status reply.
///
/// The wire protocol (`docs/development/node-protocol.md`) is the only contract, so one operator works with older and
/// newer nodes: unknown fields are ignored, and missing ones are reported. Every call has a timeout, after which the
/// connection must be closed, since the reply may still arrive.
///
/// | file | purpose |
/// |---|---|
/// | [NodeConnection] | one connection: commands with timeouts, and watch notifications |
/// | [ReconnectingConnection] | reopens a connection, and retries idempotent commands once |
/// | [NodeLogin], [SetUser] | mutual authentication; the internal users |
/// | [RespReader], [RespReply] | RESP parsing with size limits |
/// | [StatusMap] | the fields of a `REPLICASET STATUS` reply |
/// | [KeepAliveTemplate], [PushFilter] | recognize a push with nothing new, without parsing it |
/// | [SharedSelector] | one thread that reads such pushes for all connections |
@NullMarked
package io.redisreplicaset.operator.node;

import org.jspecify.annotations.NullMarked;
