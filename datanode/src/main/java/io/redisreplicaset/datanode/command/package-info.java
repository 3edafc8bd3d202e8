/// The command framework: command metadata ([io.redisreplicaset.datanode.command.spec.CommandSpec]), the command table,
/// the execution context ([io.redisreplicaset.datanode.command.Invocation]), and interfaces to the rest of the server.
///
/// Each command family is a subpackage of `family`, and no family depends on another. Commands run on the main thread
/// and never block it. They write their reply, change the keyspace and record their changes; the engine decides what is
/// propagated and when the reply is sent. The other subpackages are the model, which knows nothing of this package.
///
/// ```
///   request -> CommandTable.find -> engine checks -> CommandHandler.run(Invocation) -> reply and recorded changes
/// ```
///
/// | subpackage | responsibility |
/// |---|---|
/// | `stats` | Counters and figures that INFO, MEMORY and LATENCY report |
/// | `spec` | Command metadata: arity, flags, key positions, ACL categories and documentation |
/// | `client` | A connected client and its state: transaction, subscriptions, watched keys, blocking |
/// | `notify` | Notifies clients of changes: Pub/Sub, WATCH, blocked keys, client-side caching |
/// | `cluster` | Cluster mode: the slots that this data node serves, redirects and the topology |
/// | `family.shared` | Argument parsing and logic that several command families share |
///
/// Start with [CommandTable] and [Invocation].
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
