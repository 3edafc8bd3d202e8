package io.redisreplicaset.operator.sharding;

import java.util.List;
import java.util.Optional;

/// A shard's committed slot record. See `docs/development/shard-protocol.md`.
///
/// @param isConfirmed false if the shard may have lost a record; it then serves no slot until a round
/// @param isFrozen whether the shard waits for the result of the round of `term`
/// @param pending the migration for which the shard stores keys that it does not own
/// @param hasCompleteCopy whether those are all keys of that migration
public record ShardRecord(
        int shard,
        long term,
        boolean isConfirmed,
        boolean isFrozen,
        SlotLayout layout,
        Optional<SlotMigration> pending,
        boolean hasCompleteCopy) {

    public static ShardRecord parse(String text) {
        List<String> words = ShardSyntax.split("slot record", text, " ", 8);
        String stage = words.get(6);
        return new ShardRecord(
                Integer.parseInt(words.get(0)),
                Long.parseLong(words.get(1)),
                words.get(2).equals("1"),
                words.get(3).equals("1"),
                SlotLayout.parse(words.get(4)),
                stage.equals(ShardSyntax.NONE) ? Optional.empty() : Optional.of(SlotMigration.parse(words.get(7))),
                stage.equals("READY") || stage.equals("GIVEN"));
    }

    /// Whether the shard has adopted the result of the round of `wantedTerm`, and still relies on it.
    public boolean isActiveIn(long wantedTerm) {
        return isConfirmed && !isFrozen && term == wantedTerm;
    }

    boolean claims(int slot) {
        return layout.isAssigned() && layout.claimAt(slot).shard() == shard;
    }

    /// Whether the shard has all keys of `slot` that `migration` copied: as the owner, the target or the source.
    boolean holds(int slot, SlotMigration.Id migration) {
        if (claims(slot)) {
            return layout.claimAt(slot).migration().equals(migration);
        }
        return hasCompleteCopy
                && pending.filter(copy ->
                                copy.id().equals(migration) && copy.slots().contains(slot))
                        .isPresent();
    }
}
