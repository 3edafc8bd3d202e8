/// MULTI, EXEC, DISCARD, WATCH.
///
/// | file | duty |
/// |---|---|
/// | [TransactionCommands] | all of them |
@NullMarked
package io.redisreplicaset.datanode.command.family.transactions;

import org.jspecify.annotations.NullMarked;
