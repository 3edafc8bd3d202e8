package io.redisreplicaset.operator.sim.slots;

import io.redisreplicaset.datanode.slots.HashSlot;
import io.redisreplicaset.datanode.slots.SlotMaster;
import io.redisreplicaset.datanode.slots.SlotRecord;
import io.redisreplicaset.datanode.slots.SlotSet;
import io.redisreplicaset.operator.sharding.ShardReport;
import io.redisreplicaset.operator.sharding.ShardingIntent;
import io.redisreplicaset.operator.sharding.ShardingState;
import io.redisreplicaset.operator.sharding.ShardingStep;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/// Runs without faults, and checks the rule `PROGRESS`: the masters end every migration without the operator, unless a
/// round is due. One operator then reaches any number of shards, evenly balanced and with nothing left over.
final class RecoveryPhase {
    private static final int MAX_ITERATIONS = 150;
    private static final int TICKS_PER_ITERATION = 3;

    private final World world;

    RecoveryPhase(World world) {
        this.world = world;
    }

    void run() {
        endMigrations();
        scaleTo(1 + world.random.nextInt(World.MAX_SHARDS));
    }

    void endMigrations() {
        world.freeBytes = Long.MAX_VALUE;
        world.nowNanos += world.isolationTimeoutNanos;
        runUntil(() -> isRoundDue() || isAtRest(), () -> "the masters do not end their migrations");
    }

    /// Starts an operator, runs until it reports balance, checks that report, and writes to every key.
    void scaleTo(int shards) {
        world.intent = ShardingIntent.even(shards, ShardingIntent.Migrations.ALLOWED);
        Operator operator = new Operator(world);
        runUntil(() -> isBalanced(operator), () -> operator.step().reason());
        int share = HashSlot.COUNT / shards;
        boolean isEven = world.shards.values().stream()
                .map(shard -> shard.master().writable().size())
                .allMatch(slots -> slots == share || slots == share + 1);
        if (!isAtRest() || !isEven || world.shards.size() != shards) {
            throw new Invariants.Violation("PROGRESS: the operator reports a balance that does not exist");
        }
        for (Shard shard : world.shards.values()) {
            IntStream.range(0, World.KEYS).forEach(shard.master()::write);
            shard.commit(false);
            shard.save();
        }
    }

    private boolean isBalanced(Operator operator) {
        world.shards.values().forEach(Shard::schedule);
        operator.pollAll();
        ShardingStep step = operator.step();
        return step.activity() == ShardingStep.Activity.BALANCED
                && step.actions().isEmpty();
    }

    private void runUntil(BooleanSupplier isDone, Supplier<String> obstacle) {
        for (int i = 0; i < MAX_ITERATIONS; i++) {
            for (int tick = 0; tick < TICKS_PER_ITERATION; tick++) {
                runMasters();
            }
            if (isDone.getAsBoolean()) {
                return;
            }
        }
        throw new Invariants.Violation("PROGRESS: " + obstacle.get());
    }

    private void runMasters() {
        world.nowNanos += SlotMaster.RESEND_NANOS;
        deliverAll();
        for (Shard shard : world.scheduled()) {
            shard.commit(false);
            shard.saveGainedSlots();
            shard.master().tick(true);
            deliverAll();
        }
    }

    private void deliverAll() {
        while (!world.network.isEmpty()) {
            world.deliver(world.take(0), false);
        }
    }

    private boolean isRoundDue() {
        ShardingState state = world.status.state();
        List<SlotRecord> records = world.scheduled().stream()
                .map(shard -> shard.master().record())
                .filter(record -> state.members().contains(record.shard()))
                .toList();
        return records.isEmpty()
                || records.size() < state.members().size()
                || records.stream()
                        .anyMatch(
                                record -> record.isFrozen() || !record.isConfirmed() || record.term() != state.term());
    }

    private boolean isAtRest() {
        SlotSet served = SlotSet.EMPTY;
        for (Shard shard : world.scheduled()) {
            boolean isMember = world.status.state().members().contains(shard.index);
            if (isMember && shard.master().report().filter(ShardReport::isIdle).isEmpty()) {
                return false;
            }
            served = served.union(shard.master().writable());
        }
        return served.equals(SlotSet.ALL);
    }
}
