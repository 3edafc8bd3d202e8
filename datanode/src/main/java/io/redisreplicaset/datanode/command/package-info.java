/// The command framework: command metadata ([io.redisreplicaset.datanode.command.CommandSpec]), the command table, the
/// execution context ([io.redisreplicaset.datanode.command.Invocation]), and interfaces to the rest of the server.
///
/// Each command family is a subpackage. Families do not depend on each other, and `all` lists them. Commands run on the
/// main thread and never block it. They write their reply, change the keyspace and record their changes; the engine
/// decides what is propagated and when the reply is sent.
///
/// ```
///   request -> CommandTable.find -> engine checks -> CommandHandler.run(Invocation) -> reply and recorded changes
/// ```
///
/// | command definition | responsibility |
/// |---|---|
/// | [Command] | an entry of the command table |
/// | [CommandSpec], [CommandHandler] | a command's metadata; its implementation |
/// | [CommandBuilder], [CommandGroup] | declares the metadata; the command group, which starts a declaration |
/// | [CommandFlag], [KeySpec] | flags for the engine's checks; the positions of key arguments |
/// | [KeyUse] | how a command accesses a key |
/// | [CommandDocs], [Argument], `ArgumentParser` | COMMAND DOCS data; one argument; parses the argument notation |
/// | [CommandTable] | looks up commands by name |
/// | [HelpText] | the HELP subcommand |
///
/// | execution | responsibility |
/// |---|---|
/// | [Invocation] | one execution: its request, reply and database |
/// | [Rewrite] | a command that is propagated instead of the request |
/// | [Changes] | the change count, and the commands to propagate |
/// | [EffectiveFlags] | the flags of a request that is queued in MULTI or executed by EXEC |
/// | [ErrorReply] | an exception that becomes an error reply |
/// | [KeyLookup], `ValueWriter` | key lookup with expiry checks; stores new values |
/// | `BlockingArguments` | the timeout and keys of a blocking command |
///
/// | shared by families | responsibility |
/// |---|---|
/// | [HeapBudget] | limits the heap usage of one command |
/// | [RandomElements], [ElementRemoval], [ElementScan] | random elements; HDEL, SREM and ZREM; HSCAN, SSCAN and ZSCAN |
/// | [DiffOperands] | the sets that SDIFF and ZDIFF subtract |
/// | [ExpireTime], [ScanOptions] | TTL and expiry arguments; options of the SCAN commands |
///
/// | clients | responsibility |
/// |---|---|
/// | [Client], [ClientLine], [ClientRegistry] | one client; its CLIENT LIST line; all clients by id |
/// | [Connection], [NullConnection] | a client's socket; a stub for clients without one |
/// | [BlockReason], [QueryBufferBudget] | why a client is blocked; the heap budget for pending requests |
/// | [SidePort] | an extra port with its own commands and channels |
/// | [Transaction] | the commands between MULTI and EXEC |
/// | [PubSub], [Subscriptions] | all channels and their subscribers; one client's subscriptions |
/// | [RecentMessages] | messages that subscribers miss during a handoff to a new master |
///
/// | observers of key changes | responsibility |
/// |---|---|
/// | [WatchTable] | all observers, by key |
/// | [WatchedKeys] | a client's WATCH keys, and whether any was modified |
/// | [BlockingKeys] | clients blocked on keys, as in BLPOP |
/// | [Tracking], [Invalidations] | a client's CLIENT TRACKING options; sends invalidation messages |
/// | `TrackingTable`, `BroadcastTracking` | which clients have read which keys; BCAST clients by prefix |
/// | [KeyspaceEvents] | keyspace notifications |
/// | [KeyBytes] | bytes as the key of a Java map |
///
/// | interfaces to the server | responsibility |
/// |---|---|
/// | [ServerContext] | gives commands access to the interfaces below |
/// | [AccessControl] | ACL users and permission checks |
/// | [ConfigControl], [NodeControl] | CONFIG SET and CONFIG REWRITE; the server process |
/// | [ReplicationControl], [MembershipControl] | replication; REPLICASET |
/// | [SnapshotControl], [AppendOnlyControl] | RDB files; the AOF |
/// | [MigrationControl], [KeyMigration] | MIGRATE connections; the keys being migrated |
/// | [ScriptControl], [FunctionControl] | runs scripts and functions; stores function libraries |
///
/// | statistics and state | responsibility |
/// |---|---|
/// | [NodeStats], [CommandStats], [ErrorCounts] | counters per server; per command; per error code |
/// | [RuntimeStateControl] | `notify-keyspace-events` and scripts, which replicas copy from the master |
/// | [RuntimeChanges] | the names of settings and users that clients have changed on this data node only |
/// | [SlowLog], [LatencyMonitor] | SLOWLOG entries; LATENCY events |
/// | [LatencyHistogram] | the latency distribution of a command |
/// | [MemoryUsage], [ServerVersion] | memory usage by purpose; the server version |
///
/// # To add a command
///
/// 1. Register its metadata and handler in the `register` method of its family. Checks, ACL rules, COMMAND and HELP are
///    derived from that. A new family needs a subpackage and a line in `AllCommands`. A command that looks up a field
///    or member declares that argument with [CommandBuilder#prefetchesElement].
///
/// Then add its tests:
///
/// 2. Add Redis's COMMAND INFO output for it to `facts.tsv` (or `facts-since-7.0.tsv`) and `access.tsv` in the test
///    resources.
/// 3. Add requests to a file in `transcripts`, with the replies of a real redis-server. List a new file in
///    `TranscriptTest`.
/// 4. For a write, record the propagated commands in `propagation.txt` in the same way. Also add a pattern to
///    `RandomWrites`, which sends it while RDB and AOF files are being written.
/// 5. Add a generator to its family in `config/compat/families.py`, and compare: `make fuzz ARGS='--families hash'`.
@NullMarked
package io.redisreplicaset.datanode.command;

import org.jspecify.annotations.NullMarked;
