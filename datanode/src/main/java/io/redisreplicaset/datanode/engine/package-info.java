/// The command execution engine, which owns all server state. It admits a request, executes it, propagates its writes
/// and releases the reply.
///
/// ```
///   transport             engine                                          transport
///   bytes -> Request ->  Dispatcher -> CommandHandler -> Propagation  ->  ReplyGate -> bytes
///                         (allowed?)    (keyspace)        (stream)        (quorum?)
/// ```
/// Everything here runs on the main thread. This package opens no socket or file: I/O goes through interfaces that the
/// server supplies. One event-loop iteration runs the requests of all ready connections, then
/// [Scheduler#endOfIteration].
///
/// This package wires the subpackages of the table, each of which may use those above it. Larger features are
/// built on it, and each may depend only on those listed below it:
///
/// ```
///   cut                               a shard's part in a backup
///   slots                             slot ownership and migration in a sharded set
///   member                            replica set membership
///   replication                       combines the master side and the replica side
///   source                            replication from an external server
///   replica, master, shutdown         the replica side; the master side; graceful shutdown
///   aof                               the append-only file
///   snapshot                          saving and loading RDB snapshots
///   engine                            the event-loop iteration
/// ```
///
/// | subpackage | responsibility |
/// |---|---|
/// | `port` | Interfaces and values through which the engine sees the rest of the server |
/// | `propagation` | Sends writes to the replication stream and the AOF, and holds replies until they are safe |
/// | `limits` | Memory accounting and limits |
/// | `state` | Server state that many components share |
/// | `info` | The INFO command's report |
/// | `expiry` | Frees memory: TTL expiry, eviction, lazy free and defragmentation |
/// | `dispatch` | Looks up, admits and executes requests and scripts |
/// | `clients` | Clients that wait, time out, or are handed off to the next master |
///
/// Start with [Engine], [Sessions], [StreamApplier] and [Scheduler].
@NullMarked
package io.redisreplicaset.datanode.engine;

import org.jspecify.annotations.NullMarked;
