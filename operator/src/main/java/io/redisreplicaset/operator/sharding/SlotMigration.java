package io.redisreplicaset.operator.sharding;

import java.util.List;

/// One attempt to migrate slots between two shards, written as `id:target:version:slots`.
///
/// @param version the version that the slots have once the target owns them
public record SlotMigration(Id id, int target, SlotClaim.Version version, SlotRanges slots) {
    /// Identifies a migration as the `number`th of the source's master of `epoch`.
    public record Id(long term, int source, long epoch, long number) {
        /// For slots that have never migrated.
        static final Id NONE = new Id(0, 0, 0, 0);

        static Id parse(String text) {
            List<String> parts = ShardSyntax.split("migration id", text, "\\.", 4);
            return new Id(
                    Long.parseLong(parts.get(0)),
                    Integer.parseInt(parts.get(1)),
                    Long.parseLong(parts.get(2)),
                    Long.parseLong(parts.get(3)));
        }

        @Override
        public String toString() {
            return term + "." + source + "." + epoch + "." + number;
        }
    }

    static SlotMigration parse(String text) {
        List<String> parts = ShardSyntax.split("migration", text, ":", 4);
        return new SlotMigration(
                Id.parse(parts.get(0)),
                Integer.parseInt(parts.get(1)),
                SlotClaim.Version.parse(parts.get(2)),
                SlotRanges.parse(parts.get(3)));
    }

    public int source() {
        return id.source();
    }

    @Override
    public String toString() {
        return id + ":" + target + ":" + version + ":" + slots;
    }
}
