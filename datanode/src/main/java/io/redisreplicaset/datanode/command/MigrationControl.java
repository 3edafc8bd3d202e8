package io.redisreplicaset.datanode.command;

import io.redisreplicaset.datanode.command.client.KeyMigration;

/// Sends keys to other servers for MIGRATE.
@FunctionalInterface
public interface MigrationControl {
    /// Starts sending keys asynchronously. Progress is recorded in `transfer`, which always finishes eventually.
    void send(KeyMigration transfer);
}
