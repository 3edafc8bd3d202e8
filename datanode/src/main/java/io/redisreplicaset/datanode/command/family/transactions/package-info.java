/// MULTI, EXEC, DISCARD, WATCH.
///
/// Start with [TransactionCommands].
@NullMarked
package io.redisreplicaset.datanode.command.family.transactions;

import org.jspecify.annotations.NullMarked;
