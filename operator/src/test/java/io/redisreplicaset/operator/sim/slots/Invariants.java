package io.redisreplicaset.operator.sim.slots;

import io.redisreplicaset.datanode.slots.SlotSet;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The safety rules:
///
/// - `ONE_WRITER`: no two shards would execute a write for the same slot. Deposed masters count.
/// - `NO_LOSS`: an owner holds exactly the committed writes of its slots, each once and in order. Only an unproven
///   election in the slot's own shard is excused.
/// - `ON_DISK`: with volumes, every later owner of a slot holds the writes that one of its owners has saved.
final class Invariants {
    /// A broken rule, whose name begins the message.
    static final class Violation extends RuntimeException {
        private static final long serialVersionUID = 1;

        Violation(String message) {
            super(message);
        }
    }

    private static final int NO_OWNER = -1;

    private final World world;
    /// The committed value of each key. A key is missing from its owner's data loss until it is served again.
    private final Map<Integer, String> expected = new HashMap<>();

    /// The value of each key when an owner last saved it.
    private final Map<Integer, String> saved = new HashMap<>();

    private final int[] owners = new int[World.KEYS];
    /// The writes that an unproven election kept. Those that were never acknowledged may reappear.
    private final BitSet unknownOutcome = new BitSet();

    Invariants(World world) {
        this.world = world;
        Arrays.fill(owners, NO_OWNER);
    }

    /// Checks `ONE_WRITER` if any master's writable slots have changed.
    void checkOneWriter() {
        boolean hasChanged = false;
        for (Shard shard : world.shards.values()) {
            for (Master master : shard.masters) {
                hasChanged |= master.hasWritableChanged();
            }
        }
        if (hasChanged) {
            requireDisjointWriters();
        }
    }

    private void requireDisjointWriters() {
        SlotSet taken = SlotSet.EMPTY;
        for (Shard shard : world.shards.values()) {
            SlotSet own = SlotSet.EMPTY;
            for (Master master : shard.masters) {
                own = own.union(master.writable());
            }
            SlotSet shared = own.intersection(taken);
            if (!shared.isEmpty()) {
                throw new Violation("ONE_WRITER: shard " + shard.index + " and another accept writes for " + shared);
            }
            taken = taken.union(own);
        }
    }

    void onCommit(StreamEntry entry) {
        entry.write.ifPresent(write -> {
            expected.computeIfPresent(write.key(), (_, value) -> value + write.value());
            world.count("committed writes");
        });
        for (int key = 0; key < World.KEYS; key++) {
            if (entry.served.contains(world.slotOf(key))) {
                checkValue(entry.record.shard(), key, entry.values.get(key));
            }
        }
    }

    void onSave(StreamEntry entry) {
        for (int key = 0; key < World.KEYS; key++) {
            if (entry.served.contains(world.slotOf(key))) {
                saved.put(key, entry.values.get(key));
            }
        }
    }

    private void checkValue(int shard, int key, String actual) {
        String onDisk = saved.getOrDefault(key, "");
        if (!actual.startsWith(onDisk)) {
            throw new Violation("ON_DISK: shard " + shard + " has " + writesOf(actual) + " in slot " + world.slotOf(key)
                    + ", but " + writesOf(onDisk) + " was saved");
        }
        String committed = expected.getOrDefault(key, actual);
        if (!actual.equals(committed) && !addsOnlyUnknownOutcomes(committed, actual)) {
            throw new Violation("NO_LOSS: shard " + shard + " has " + writesOf(actual) + " in slot " + world.slotOf(key)
                    + ", not " + writesOf(committed));
        }
        if (owners[key] != shard && owners[key] != NO_OWNER) {
            world.count("changes of owner");
        }
        expected.put(key, actual);
        owners[key] = shard;
    }

    private boolean addsOnlyUnknownOutcomes(String committed, String actual) {
        return actual.startsWith(committed)
                && actual.chars()
                        .skip(committed.length())
                        .allMatch(write -> unknownOutcome.get(write) && committed.indexOf(write) < 0);
    }

    private static List<Integer> writesOf(String value) {
        return value.chars().boxed().toList();
    }

    void onDataLoss(int shard, List<StreamEntry> kept) {
        kept.forEach(entry -> entry.write.ifPresent(write -> unknownOutcome.set(write.value())));
        expected.keySet().removeIf(key -> owners[key] == shard);
    }
}
