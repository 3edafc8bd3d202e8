package io.redisreplicaset.operator.sharding;

import java.util.Comparator;
import java.util.List;

/// States that `shard` owns a slot as of `version`, with the keys that `migration` copied.
public record SlotClaim(int shard, Version version, SlotMigration.Id migration) {
    /// Older claims first. Two claims share a version only if a master wrote one that was never committed, and a
    /// later master of that shard wrote the other.
    static final Comparator<SlotClaim> BY_AGE = Comparator.<SlotClaim>comparingLong(claim -> claim.version.term)
            .thenComparingLong(claim -> claim.version.count)
            .thenComparingLong(claim -> claim.migration.epoch())
            .thenComparingLong(claim -> claim.migration.number());

    /// The last round that assigned a slot, and how often the slot has migrated since.
    public record Version(long term, long count) {
        static Version parse(String text) {
            List<String> parts = ShardSyntax.split("version", text, "\\.", 2);
            return new Version(Long.parseLong(parts.get(0)), Long.parseLong(parts.get(1)));
        }

        @Override
        public String toString() {
            return term + "." + count;
        }
    }
}
