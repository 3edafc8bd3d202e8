package io.redisreplicaset.datanode.slots;

import java.util.List;
import java.util.Optional;

/// A shard's replicated state. Each record in the replication stream replaces the previous one, and describes the keys
/// at that offset. The slot sets are computed on each call.
///
/// @param term the latest round that this shard has entered
/// @param isConfirmed false from an election that may have lost a committed record until the next round
/// @param isFrozen whether the round of `term` is open; the shard serves its slots but ignores all migrations
/// @param owners exact for this shard's slots, and possibly outdated for the others
/// @param clearing owned slots that are served only once the keys of an unrelated copy are deleted
public record SlotRecord(
        int shard,
        long term,
        boolean isConfirmed,
        boolean isFrozen,
        SlotOwners owners,
        SlotSet clearing,
        Optional<Pending> pending) {
    /// The name of the state record and of the RDB aux field.
    public static final String NAME = "replicaset-slots";

    /// Why a shard stores keys of slots that it does not own.
    public enum Stage {
        /// The target has a part of the keys, and may drop them at any time.
        IMPORTING,
        /// The target has all keys, and keeps them until the source has decided.
        READY,
        /// The source has given up the slots, and keeps the keys until the target has saved its ownership.
        GIVEN
    }

    /// The unfinished migration in which this shard takes part.
    public record Pending(Stage stage, Migration migration) {}

    /// The state of a data node whose data contains no record.
    public static SlotRecord absent(int shard) {
        return new SlotRecord(shard, 0, true, false, SlotOwners.UNASSIGNED, SlotSet.EMPTY, Optional.empty());
    }

    /// Whether the shard takes part in a migration, or has yet to delete the keys of an unrelated copy.
    public boolean isMigrating() {
        return pending.isPresent() || !clearing.isEmpty();
    }

    public static SlotRecord parse(String text) {
        List<String> words = SlotSyntax.split("slot record", text, " ", 8);
        Optional<Pending> pending = words.get(6).equals(SlotSyntax.NONE)
                ? Optional.empty()
                : Optional.of(new Pending(
                        SlotSyntax.constant("stage", words.get(6), Stage.values()), Migration.parse(words.get(7))));
        return new SlotRecord(
                SlotSyntax.shard(words.get(0)),
                SlotSyntax.counter("term", words.get(1)),
                SlotSyntax.number("confirmed", words.get(2), 1) == 1,
                SlotSyntax.number("frozen", words.get(3), 1) == 1,
                SlotOwners.parse(words.get(4)),
                SlotSet.parse(words.get(5)),
                pending);
    }

    public boolean isAbsent() {
        return isConfirmed && !owners.isAssigned();
    }

    /// Returns the record with which a new master begins. It must take effect together with the epoch's marker.
    ///
    /// A new shard's first election is unproven. So a proven election without a record means that an unsharded
    /// set is being adopted as shard 0, and that set keeps serving all slots.
    public SlotRecord atPromotion(boolean isProven) {
        if (isProven && isAbsent() && shard == 0) {
            SlotOwners.Claim claim = new SlotOwners.Claim(shard, new SlotVersion(0, 0), Migration.Id.NONE);
            SlotSet.Range all = SlotSet.ALL.ranges().getFirst();
            return withOwners(new SlotOwners(List.of(new SlotOwners.Entry(all, claim))));
        }
        return isProven && !isAbsent() ? this : new SlotRecord(shard, term, false, isFrozen, owners, clearing, pending);
    }

    /// The slots whose keys clients may use.
    public SlotSet served() {
        return isConfirmed ? owners.slotsOf(shard).minus(clearing) : SlotSet.EMPTY;
    }

    /// The slots whose keys must not be listed, counted, expired or evicted.
    public SlotSet hidden() {
        return owners.isAssigned() ? served().complement() : SlotSet.EMPTY;
    }

    /// The slots whose keys the master must delete. Valid only until the next record.
    public SlotSet garbage() {
        if (!isActiveIn(term)) {
            return SlotSet.EMPTY;
        }
        return hidden().minus(pending.map(open -> open.migration.slots()).orElse(SlotSet.EMPTY));
    }

    /// The pending migration, if it is at `stage`.
    public Optional<Migration> at(Stage stage) {
        return pending.filter(open -> open.stage == stage).map(Pending::migration);
    }

    boolean has(Stage stage, Migration migration) {
        return at(stage).filter(migration::equals).isPresent();
    }

    /// Whether the shard may take part in the migrations of `wantedTerm`.
    boolean isActiveIn(long wantedTerm) {
        return isConfirmed && !isFrozen && term == wantedTerm && owners.isAssigned();
    }

    SlotRecord withOwners(SlotOwners next) {
        return new SlotRecord(shard, term, isConfirmed, isFrozen, next, clearing, pending);
    }

    SlotRecord withPending(Stage stage, Migration migration) {
        Optional<Pending> next = Optional.of(new Pending(stage, migration));
        return new SlotRecord(shard, term, isConfirmed, isFrozen, owners, clearing, next);
    }

    SlotRecord withoutPending() {
        return new SlotRecord(shard, term, isConfirmed, isFrozen, owners, clearing, Optional.empty());
    }

    SlotRecord cleared() {
        return new SlotRecord(shard, term, isConfirmed, isFrozen, owners, SlotSet.EMPTY, pending);
    }

    SlotRecord frozenIn(long nextTerm) {
        return new SlotRecord(shard, nextTerm, isConfirmed, true, owners, clearing, pending);
    }

    /// Returns the record that ends the open round with its result.
    SlotRecord assigned(SlotOwners result) {
        SlotSet toClear = result.slotsOf(shard).minus(slotsWithValidKeys(result));
        Optional<Pending> kept = at(Stage.GIVEN).flatMap(migration -> stillGiven(migration, result));
        return new SlotRecord(shard, term, true, false, result, toClear, kept);
    }

    private SlotSet slotsWithValidKeys(SlotOwners result) {
        if (!owners.isAssigned()) {
            // Keys from before the first round were restored or imported.
            return SlotSet.ALL;
        }
        SlotSet copied = pending.filter(open -> open.stage != Stage.IMPORTING)
                .map(open -> result.slotsWhere(claim -> claim.migration().equals(open.migration.id()))
                        .intersection(open.migration.slots()))
                .orElse(SlotSet.EMPTY);
        return owners.slotsOf(shard).minus(clearing).union(copied);
    }

    /// A source keeps its keys through a round, because the target may not have committed the result yet.
    private Optional<Pending> stillGiven(Migration migration, SlotOwners result) {
        SlotVersion version = new SlotVersion(term, 0);
        SlotOwners.Claim given = new SlotOwners.Claim(migration.target(), version, migration.id());
        return Optional.of(result.slotsWhere(given::equals).intersection(migration.slots()))
                .filter(slots -> !slots.isEmpty())
                .map(slots -> new Pending(Stage.GIVEN, new Migration(migration.id(), given.shard(), version, slots)));
    }

    @Override
    public String toString() {
        return shard + " " + term + " " + (isConfirmed ? 1 : 0) + " " + (isFrozen ? 1 : 0) + " " + owners + " "
                + clearing + " "
                + pending.map(open -> open.stage + " " + open.migration).orElse("- -");
    }
}
