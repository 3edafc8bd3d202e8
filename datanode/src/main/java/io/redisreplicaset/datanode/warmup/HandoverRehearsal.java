package io.redisreplicaset.datanode.warmup;

import io.redisreplicaset.datanode.command.cluster.ClusterErrors;
import io.redisreplicaset.datanode.slots.Migration;
import io.redisreplicaset.datanode.slots.RoutingMap;
import io.redisreplicaset.datanode.slots.ShardData;
import io.redisreplicaset.datanode.slots.ShardDisks;
import io.redisreplicaset.datanode.slots.SlotCommand;
import io.redisreplicaset.datanode.slots.SlotEffect;
import io.redisreplicaset.datanode.slots.SlotHoldings;
import io.redisreplicaset.datanode.slots.SlotMaster;
import io.redisreplicaset.datanode.slots.SlotMessage;
import io.redisreplicaset.datanode.slots.SlotOwners;
import io.redisreplicaset.datanode.slots.SlotRecord;
import io.redisreplicaset.datanode.slots.SlotReport;
import io.redisreplicaset.datanode.slots.SlotSet;
import io.redisreplicaset.datanode.slots.SlotSizes;
import java.util.List;
import java.util.Optional;

/// Migrates slots between two throwaway state machines, so that a real handover finds its code linked.
///
/// The JVM links each lambda, string concatenation and record `equals` on first use, which takes milliseconds apiece
/// and would happen while writes are held. The AOT cache lacks them, because it is trained outside cluster mode.
public final class HandoverRehearsal {
    private final List<SlotMaster> masters = List.of(newMaster(0), newMaster(1));

    private HandoverRehearsal() {}

    /// Runs the rehearsal on a new thread.
    public static void start() {
        Thread.ofPlatform().daemon().name("slot-rehearsal").start(HandoverRehearsal::run);
    }

    /// Returns the final records of the source and the target.
    static List<SlotRecord> run() {
        HandoverRehearsal rehearsal = new HandoverRehearsal();
        SlotMaster source = rehearsal.masters.getFirst();
        rehearsal.execute(source, source.execute(new SlotCommand.Move(Migration.parse("1.0.1.1:1:1.1:100-199")), 0));
        redirect(source.record().owners());
        return rehearsal.masters.stream().map(SlotMaster::record).toList();
    }

    /// Builds the reply to the writes that were held.
    private static void redirect(SlotOwners owners) {
        RoutingMap.Shard target = new RoutingMap.Shard(
                1, "target", "target", 1, "", 1, Optional.empty(), List.of(), List.of(), Optional.empty());
        RoutingMap map = new RoutingMap("rehearsal", List.of(), List.of(target), SlotOwners.UNASSIGNED, List.of());
        var _ = ClusterErrors.moved(100, owners.claimAt(100).shard(), Optional.of(map), false);
    }

    private static SlotMaster newMaster(int shard) {
        return new SlotMaster(
                1,
                SlotRecord.parse(shard + " 1 1 0 0-16383:0:1.0:0.0.0.0 - - -"),
                new NoKeys(),
                ShardDisks.NONE,
                0,
                SlotMaster.MAX_HOLD_NANOS,
                0);
    }

    private void execute(SlotMaster master, List<SlotEffect> effects) {
        for (SlotEffect effect : effects) {
            switch (effect) {
                case SlotEffect.Append(SlotRecord record) -> commit(master, record);
                case SlotEffect.Send(SlotMessage message) -> {
                    SlotMaster recipient = masters.get(message.recipient());
                    execute(recipient, recipient.receive(SlotMessage.parse(message.words()), 0));
                }
                case SlotEffect.StartCopy(Migration migration) -> execute(master, master.caughtUp(migration, 0));
                case SlotEffect.StopCopy _ -> {}
            }
        }
    }

    /// Uses the record as a master and its replicas do.
    private void commit(SlotMaster master, SlotRecord record) {
        var _ = master.waiting();
        var _ = record.garbage();
        SlotHoldings holdings = SlotHoldings.of(record);
        var _ = holdings.covers(SlotHoldings.of(master.record()));
        var _ = holdings.digest();
        List<SlotEffect> effects = master.committed(SlotRecord.parse(record.toString()), 0);
        var _ = master.report(new SlotReport("", 0, 0, 0), 0);
        execute(master, effects);
    }

    private static final class NoKeys implements ShardData {
        @Override
        public long keyCount(SlotSet slots) {
            return 0;
        }

        @Override
        public Optional<SlotSizes> measure(SlotSet slots) {
            return Optional.of(new SlotSizes(List.of()));
        }

        @Override
        public long freeBytes() {
            return Long.MAX_VALUE;
        }
    }
}
