package io.redisreplicaset.operator.sim.slots;

import io.redisreplicaset.datanode.slots.Migration;
import io.redisreplicaset.datanode.slots.SlotCommand;
import io.redisreplicaset.datanode.slots.SlotMessage;
import io.redisreplicaset.datanode.slots.SlotRecord;
import io.redisreplicaset.datanode.slots.SlotSet;
import io.redisreplicaset.operator.sharding.ShardingAction;
import io.redisreplicaset.operator.sharding.ShardingView;
import java.util.List;
import java.util.Map;

/// The points between a state machine and its environment at which a bug can be injected. The default methods behave
/// correctly, and the state machines themselves are never modified.
interface Tampering {
    Tampering NONE = new Tampering() {};

    default boolean holdsWrites() {
        return true;
    }

    default boolean waitsForLeases() {
        return true;
    }

    /// Whether a record stays confirmed in an unproven election.
    default boolean trusts(SlotRecord record) {
        return false;
    }

    /// Whether the state machine is told of the keys in `slot`.
    default boolean counts(SlotRecord record, int slot) {
        return true;
    }

    default SlotSet garbage(SlotRecord record) {
        return record.garbage();
    }

    /// Whether a master whose latest record is `record` waits for its shard's disks.
    default boolean waitsForSaves(SlotRecord record) {
        return true;
    }

    default boolean repeats(SlotMessage.Kind kind) {
        return true;
    }

    default SlotCommand received(Master master, SlotCommand command) {
        return command;
    }

    default void beforeMessage(Master master, SlotMessage.Kind kind, Migration migration) {}

    default void beforeReport(Map<String, String> fields) {}

    default void beforeTick(Master master) {}

    default void onBrokenLink(Master master) {}

    default List<ShardingAction> actions(ShardingView view, List<ShardingAction> decided) {
        return decided;
    }
}
