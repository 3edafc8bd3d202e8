/// A replica's half of replication: the link to its upstream as a machine, and the readers of what comes over it.
///
/// ```
///                 Follow                        Unfollow, from anywhere
///      NONE ───────────────┐                ┌──────────────────────────► NONE
///                          ▼                │
///   CONNECT ──Tick───► CONNECTING ◄─────────┼───────────────── the link is lost: again, at once
///      ▲                   │ Opened: a member logs in, others say PING         ▲
///      │                   ▼                │                                  │
///      │   AWAITING_LOGIN ► _PONG: only where the upstream is of no set        │
///      │                   │ [AUTH] REPLCONF listening-port [ip-address] capa [replicaset], in one go
///      │                   ▼                                                   │
///      │   AWAITING_AUTH ► _PORT ► _ADDRESS ► _CAPABILITIES ► _SET ► _JUDGEMENT│
///      │                   │ [_VERSION, once a copy has broken off] PSYNC      │
///      │                   ▼              +CONTINUE                            │
///      │             AWAITING_VERDICT ───────────────────────────────► CONNECTED
///      │     +FULLRESYNC,  │                                                   ▲
///      │     -ERR: SYNC    ▼                                                   │
///      │             AWAITING_SNAPSHOT ──► RECEIVING_SNAPSHOT ──► LOADING_SNAPSHOT
///      │                   │
///      └───────────────────┴── a refusal, an error, silence, a lost connection: again, a little later
/// ```
/// What is refused for good (a password, a foreign set) is asked again all the same, each second at the most:
/// whoever mends it must not have to come here as well.
///
/// Where this node can't apply what came, it needs a whole copy, and most likely the same happens again:
/// [io.redisreplicaset.datanode.replication.replica.ApplyFailures] says how long it waits before it asks for the next.
///
/// | file | duty |
/// |---|---|
/// | [UpstreamLink] | the link: when it is opened, given up and tried again |
/// | [LinkState], [LinkEvent] | where it stands; what happens to it |
/// | [LinkAction], `LinkActions` | one thing to do about it; all that one event asks for |
/// | [LinkCommand] | a command to the upstream |
/// | `Handshake`, [Introduction] | what is said until data come; what this node tells of itself |
/// | `PsyncReply` | the upstream's answer to PSYNC |
/// | [LineReader], [SnapshotReader] | where a line ends, and where the snapshot, in bytes that arrive in pieces |
/// | [StreamReader] | cuts the stream into requests |
/// | `ApplyFailures` | what could not be applied, and when to ask again |
@NullMarked
package io.redisreplicaset.datanode.replication.replica;

import org.jspecify.annotations.NullMarked;
