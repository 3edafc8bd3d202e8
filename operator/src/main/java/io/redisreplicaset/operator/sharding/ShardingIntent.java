package io.redisreplicaset.operator.sharding;

import java.util.Optional;

/// The desired state of a sharded set.
///
/// @param shards the shards with an index below this number share the slots evenly
/// @param initialLayout the result of the first round; it must match any keys that were restored or imported
/// @param suspendedUntil what suspended migrations wait for, for the status
public record ShardingIntent(
        int shards, SlotLayout initialLayout, Migrations migrations, Optional<String> suspendedUntil) {
    public static final int MAX_SHARDS = 64;

    /// Whether slots may migrate and shards may be added or removed. A round that a shard needs in order to serve
    /// runs in every mode.
    public enum Migrations {
        ALLOWED,
        /// Running migrations finish, and none starts.
        SUSPENDED,
        /// Running migrations are cancelled unless they are decided, and none starts.
        CANCELLED
    }

    public ShardingIntent {
        if (shards < 1 || shards > MAX_SHARDS) {
            throw new IllegalArgumentException("shards: expected 1 to " + MAX_SHARDS + ", got " + shards);
        }
        if (!initialLayout.isAssigned()) {
            throw new IllegalArgumentException("initial layout: expected an owner for every slot, got none");
        }
    }

    public ShardingIntent(int shards, SlotLayout initialLayout, Migrations migrations) {
        this(shards, initialLayout, migrations, Optional.empty());
    }

    public ShardingIntent suspend(String until) {
        return new ShardingIntent(shards, initialLayout, Migrations.SUSPENDED, Optional.of(until));
    }

    public static ShardingIntent even(int shards, Migrations migrations) {
        return new ShardingIntent(shards, SlotLayout.even(shards), migrations);
    }

    boolean wants(int shard) {
        return shard < shards;
    }
}
