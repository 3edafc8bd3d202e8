/// A connected client and its state: transaction, subscriptions, watched keys, blocking.
///
/// | file | responsibility |
/// |---|---|
/// | [EffectiveFlags] | the flags of a request that is queued in MULTI or executed by EXEC |
/// | [Client], [ClientLine], [ClientRegistry] | one client; its CLIENT LIST line; all clients by id |
/// | [Connection], [NullConnection] | a client's socket; a stub for clients without one |
/// | [BlockReason], [QueryBufferBudget] | why a client is blocked; the heap budget for pending requests |
/// | [HoldReason] | the reasons for which a request waits before it runs |
/// | [Transaction] | the commands between MULTI and EXEC |
/// | [PushOutput] | keeps a client's push messages in order with its replies |
/// | [Subscriptions] | one client's subscriptions |
/// | [WatchedKeys] | a client's WATCH keys, and whether any was modified |
/// | [Tracking] | a client's CLIENT TRACKING options |
/// | [KeyBytes] | bytes as the key of a Java map |
/// | [KeyMigration] | the keys being migrated |
/// | `RequestQueue` | the queued commands of a transaction |
/// | [OvertakenWrite] | detects an abandoned write |
@NullMarked
package io.redisreplicaset.datanode.command.client;

import org.jspecify.annotations.NullMarked;
