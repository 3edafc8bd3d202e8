/// The replica side of replication: the state machine of the link to the upstream, and the parsers for its input.
///
/// ```
///                 Follow                        Unfollow, from any state
///      NONE ───────────────┐                ┌──────────────────────────► NONE
///                          ▼                │
///   CONNECT ──Tick───► CONNECTING ◄─────────┼───────────────── link lost: reconnect immediately
///      ▲                   │ Opened: a member logs in, others send PING        ▲
///      │                   ▼                │                                  │
///      │   AWAITING_LOGIN ► _PONG: only for a standalone upstream              │
///      │                   │ [AUTH] REPLCONF listening-port [ip-address] capa [replicaset], pipelined
///      │                   ▼                                                   │
///      │   AWAITING_AUTH ► _PORT ► _ADDRESS ► _CAPABILITIES ► _SET ► _JUDGEMENT│
///      │                   │ [_VERSION, after an aborted full sync] PSYNC      │
///      │                   ▼              +CONTINUE                            │
///      │             AWAITING_VERDICT ───────────────────────────────► CONNECTED
///      │     +FULLRESYNC,  │                                                   ▲
///      │     -ERR: SYNC    ▼                                                   │
///      │             AWAITING_SNAPSHOT ──► RECEIVING_SNAPSHOT ──► LOADING_SNAPSHOT
///      │                   │
///      └───────────────────┴── rejection, error, timeout or disconnect: retry with backoff
/// ```
/// Even permanent rejections (a wrong password, a different replica set) are retried, backing off to once per second,
/// so that fixing the cause needs no action on the replica.
///
/// If this node cannot apply the data it receives, it needs a full sync and will probably fail again.
/// [io.redisreplicaset.datanode.replication.replica.ApplyFailures] sets the backoff for that case.
///
/// Start with [UpstreamLink].
@NullMarked
package io.redisreplicaset.datanode.replication.replica;

import org.jspecify.annotations.NullMarked;
