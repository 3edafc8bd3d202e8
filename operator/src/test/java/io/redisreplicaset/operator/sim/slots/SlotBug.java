package io.redisreplicaset.operator.sim.slots;

import io.redisreplicaset.datanode.slots.Migration;
import io.redisreplicaset.datanode.slots.SlotCommand;
import io.redisreplicaset.datanode.slots.SlotMessage;
import io.redisreplicaset.datanode.slots.SlotMessage.Kind;
import io.redisreplicaset.datanode.slots.SlotOwners;
import io.redisreplicaset.datanode.slots.SlotRecord;
import io.redisreplicaset.datanode.slots.SlotRecord.Stage;
import io.redisreplicaset.datanode.slots.SlotSet;
import io.redisreplicaset.datanode.slots.SlotVersion;
import io.redisreplicaset.operator.sharding.ShardReport;
import io.redisreplicaset.operator.sharding.ShardingAction;
import io.redisreplicaset.operator.sharding.ShardingView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Deliberate bugs that the simulation must find. Each removes one rule of the protocol, and names the invariant that
/// its script in [BugScripts] then violates.
enum SlotBug implements Tampering {
    WRITES_ARE_NOT_HELD("NO_LOSS") {
        @Override
        public boolean holdsWrites() {
            return false;
        }
    },
    READY_COUNTS_AFTER_THE_HOLD("NO_LOSS") {
        @Override
        public void beforeMessage(Master master, Kind kind, Migration migration) {
            if (kind == Kind.READY && migration.id().epoch() == master.epoch) {
                giveWithoutHold(master, migration);
            }
        }
    },
    A_NEW_MASTER_FINISHES_THE_MIGRATION("NO_LOSS") {
        @Override
        public void beforeMessage(Master master, Kind kind, Migration migration) {
            if (kind == Kind.READY && migration.id().epoch() < master.epoch) {
                giveWithoutHold(master, migration);
            }
        }
    },
    THE_SOURCE_TAKES_THE_SLOTS_BACK("ONE_WRITER") {
        @Override
        public void onBrokenLink(Master master) {
            active(master, Stage.GIVEN)
                    .ifPresent(given -> master.forge(returned(master, given, given.version()), Optional.empty()));
        }
    },
    READY_IS_SENT_BEFORE_ITS_COMMIT("PROGRESS") {
        @Override
        public void beforeTick(Master master) {
            active(master, Stage.READY).ifPresent(ready -> master.send(Kind.READY, ready));
        }
    },
    GIVEN_IS_SENT_BEFORE_ITS_COMMIT("ONE_WRITER") {
        @Override
        public void beforeTick(Master master) {
            active(master, Stage.GIVEN)
                    .filter(given -> given.id().epoch() == master.epoch)
                    .ifPresent(given -> master.send(Kind.GIVEN, given));
        }
    },
    OWNED_IS_SENT_BEFORE_ITS_COMMIT("NO_LOSS") {
        @Override
        public void beforeMessage(Master master, Kind kind, Migration migration) {
            if (kind == Kind.GIVEN && active(master, Stage.READY).equals(Optional.of(migration))) {
                master.send(Kind.OWNED, migration);
            }
        }
    },
    THE_TARGET_DROPS_A_COMPLETE_COPY("PROGRESS") {
        @Override
        public void onBrokenLink(Master master) {
            active(master, Stage.READY).ifPresent(ready -> master.receive(SlotMessage.of(Kind.ABORT, ready)));
        }
    },
    ABORT_IS_SENT_BEFORE_THE_MARKERS_COMMIT("PROGRESS") {
        @Override
        public void beforeMessage(Master master, Kind kind, Migration migration) {
            if (kind == Kind.READY
                    && isIdle(master, migration)
                    && migration.id().epoch() < master.epoch) {
                master.send(Kind.ABORT, migration);
            }
        }
    },
    ABORT_IS_SENT_FOR_A_LATER_EPOCH("PROGRESS") {
        @Override
        public void beforeMessage(Master master, Kind kind, Migration migration) {
            if (kind == Kind.READY && isIdle(master, migration) && master.committed.isPresent()) {
                master.send(Kind.ABORT, migration);
            }
        }
    },
    THE_TARGET_ACCEPTS_AN_OLD_VERSION("ONE_WRITER") {
        @Override
        public void beforeMessage(Master master, Kind kind, Migration migration) {
            if (kind == Kind.BEGIN
                    && isIdle(master, migration)
                    && master.record().hidden().containsAll(migration.slots())
                    && hasReached(master, migration)) {
                SlotVersion oldest = new SlotVersion(migration.version().term(), 0);
                master.forge(returned(master, migration, oldest), Optional.empty());
            }
        }
    },
    THE_TARGET_IMPORTS_OVER_OLD_KEYS("NO_LOSS") {
        @Override
        public boolean counts(SlotRecord record, int slot) {
            return record.owners().slotsOf(record.shard()).contains(slot);
        }
    },
    A_NEW_MASTER_IGNORES_OLD_LEASES("ONE_WRITER") {
        @Override
        public boolean waitsForLeases() {
            return false;
        }
    },
    AN_INHERITED_GIVEN_IGNORES_OLD_LEASES("ONE_WRITER") {
        @Override
        public void beforeTick(Master master) {
            active(master, Stage.GIVEN)
                    .filter(_ -> master.committed.equals(Optional.of(master.record())))
                    .ifPresent(given -> master.send(Kind.GIVEN, given));
        }
    },
    THE_SOURCE_CLEANS_UP_BEFORE_OWNED("NO_LOSS") {
        @Override
        public SlotSet garbage(SlotRecord record) {
            return record.garbage()
                    .union(record.at(Stage.GIVEN).map(Migration::slots).orElse(SlotSet.EMPTY));
        }
    },
    AN_UNPROVEN_RECORD_IS_TRUSTED("ONE_WRITER") {
        @Override
        public boolean trusts(SlotRecord record) {
            return !record.isAbsent();
        }
    },
    A_FROZEN_TARGET_ACTS_ON_GIVEN("ONE_WRITER") {
        @Override
        public void beforeMessage(Master master, Kind kind, Migration migration) {
            SlotRecord record = master.record();
            if (kind == Kind.GIVEN
                    && record.isFrozen()
                    && record.at(Stage.READY).equals(Optional.of(migration))) {
                master.forge(record.owners().after(migration), Optional.empty());
            }
        }
    },
    A_ROUND_NAMES_NO_EPOCHS("ONE_WRITER") {
        @Override
        public SlotCommand received(Master master, SlotCommand command) {
            return switch (command) {
                case SlotCommand.Freeze freeze -> new SlotCommand.Freeze(master.epoch, freeze.term());
                case SlotCommand.Assign assign -> new SlotCommand.Assign(master.epoch, assign.term(), assign.owners());
                case SlotCommand.Move _, SlotCommand.Cancel _, SlotCommand.Measure _ -> command;
            };
        }
    },
    A_SHARD_THAT_LOOKS_EMPTY_IS_DELETED("NO_LOSS") {
        @Override
        public List<ShardingAction> actions(ShardingView view, List<ShardingAction> decided) {
            List<ShardingAction> actions = new ArrayList<>(decided);
            view.shards().forEach((index, shard) -> {
                boolean looksEmpty = shard.report()
                        .map(ShardReport::record)
                        .filter(record -> record.isActiveIn(view.state().term()))
                        .filter(record -> record.layout().slotsOf(index).isEmpty())
                        .isPresent();
                if (looksEmpty && index >= view.intent().shards()) {
                    actions.add(new ShardingAction.Delete(index, shard.uid()));
                }
            });
            return actions;
        }
    },
    NOTHING_WAITS_FOR_A_SAVE("ON_DISK") {
        @Override
        public boolean waitsForSaves(SlotRecord record) {
            return false;
        }
    },
    THE_OPERATOR_WAITS_FOR_NO_SAVE("ON_DISK") {
        @Override
        public void beforeReport(Map<String, String> fields) {
            fields.remove("unsaved");
        }
    },
    READY_IS_SENT_ONLY_ONCE("PROGRESS") {
        @Override
        public boolean repeats(Kind kind) {
            return kind != Kind.READY;
        }
    };

    final String invariant;

    SlotBug(String invariant) {
        this.invariant = invariant;
    }

    boolean needsVolumes() {
        return this == NOTHING_WAITS_FOR_A_SAVE || this == THE_OPERATOR_WAITS_FOR_NO_SAVE;
    }

    /// Whether this bug can only stall the protocol. Every other bug must break a safety rule.
    boolean onlyStalls() {
        return invariant.equals("PROGRESS");
    }

    private static boolean isActive(SlotRecord record) {
        return record.isConfirmed() && !record.isFrozen();
    }

    private static Optional<Migration> active(Master master, Stage stage) {
        return master.record().at(stage).filter(_ -> isActive(master.record()));
    }

    /// Whether the master is in the term of `migration`, and takes part in no migration.
    private static boolean isIdle(Master master, Migration migration) {
        SlotRecord record = master.record();
        return isActive(record)
                && record.term() == migration.version().term()
                && record.pending().isEmpty()
                && master.machine.outgoing().isEmpty();
    }

    private static boolean hasReached(Master master, Migration migration) {
        int slot = migration.slots().ranges().getFirst().first();
        return master.record().owners().claimAt(slot).version().compareTo(migration.version()) >= 0;
    }

    private static void giveWithoutHold(Master master, Migration migration) {
        if (isIdle(master, migration)
                && master.head.served.containsAll(migration.slots())
                && !hasReached(master, migration)) {
            master.forge(
                    master.record().owners().after(migration),
                    Optional.of(new SlotRecord.Pending(Stage.GIVEN, migration)));
        }
    }

    /// The master's owners, with the slots of `migration` back at its source.
    private static SlotOwners returned(Master master, Migration migration, SlotVersion version) {
        Migration.Id id = new Migration.Id(version.term(), migration.target(), 0, 0);
        return master.record().owners().after(new Migration(id, migration.source(), version, migration.slots()));
    }
}
