package io.redisreplicaset.operator.sim.slots;

import io.redisreplicaset.datanode.slots.Migration;
import io.redisreplicaset.datanode.slots.SlotRecord;
import io.redisreplicaset.datanode.slots.SlotSet;
import io.redisreplicaset.datanode.slots.SlotVersion;
import io.redisreplicaset.operator.sharding.ShardingIntent;
import io.redisreplicaset.operator.sharding.ShardingState;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/// The steps of a scripted run on two shards, whose keys are written and saved at the start. A migration moves all
/// slots of the source. Packets, commits, saves and the clock advance only by these steps.
final class Script {
    static final int TARGET = 0;
    static final int SOURCE = 1;

    /// Enough exchanges of packets for one migration or round.
    private static final int MAX_EXCHANGES = 10;

    private final World world;
    private final SlotSet slots;
    private final List<StreamEntry> initial;

    Script(World world) {
        this.world = world;
        world.create(0);
        shard(0).schedule();
        new RecoveryPhase(world).scaleTo(2);
        this.slots = master(SOURCE).head.served;
        this.initial = List.of(master(TARGET).head, master(SOURCE).head);
    }

    // ---- Migrations

    /// Migrates until the target has all keys and an uncommitted `READY` record.
    Script copy() {
        return order(SOURCE, TARGET)
                .deliver("BEGIN")
                .deliver("ACCEPT")
                .tick(SOURCE)
                .deliver("COPY");
    }

    /// Migrates until `READY` is in flight.
    Script ready() {
        return copy().commit(TARGET);
    }

    /// Migrates until the source has an uncommitted `GIVEN` record.
    Script decide() {
        return ready().deliver("READY");
    }

    /// Migrates until `GIVEN` is in flight.
    Script give() {
        return decide().commit(SOURCE);
    }

    Script order(int from, int to) {
        SlotRecord record = master(from).record();
        Migration migration = new Migration(
                new Migration.Id(record.term(), from, master(from).epoch, world.nextSerial()),
                to,
                new SlotVersion(
                        record.term(),
                        record.owners()
                                        .claimAt(slots.ranges().getFirst().first())
                                        .version()
                                        .count()
                                + 1),
                slots);
        world.deliver(new Packet.Command(from, shard(from).uid, List.of("MOVE", migration.toString())), false);
        return this;
    }

    /// Lets the masters do all that needs no save, timeout or operator.
    Script runMasters() {
        for (int i = 0; i < MAX_EXCHANGES; i++) {
            world.shards.keySet().forEach(index -> commit(index).tick(index));
            while (!world.network.isEmpty()) {
                world.deliver(world.take(0), false);
            }
        }
        return this;
    }

    // ---- The network

    /// Delivers the packets of a kind, to the source first. There may be none, if only an injected bug sends them.
    Script deliver(String kind) {
        world.network.stream()
                .filter(packet -> packet.kind().equals(kind))
                .sorted(Comparator.comparing(packet -> packet.recipient() != SOURCE))
                .toList()
                .forEach(packet -> world.deliver(world.take(world.network.indexOf(packet)), false));
        return this;
    }

    Script lose(String kind) {
        world.network.removeIf(packet -> packet.kind().equals(kind));
        return this;
    }

    /// Delivers again the first packet of each kind that the shard has received.
    Script replay(int index, String... kinds) {
        for (String kind : kinds) {
            world.deliver(firstReceived(index, kind), false);
        }
        return this;
    }

    Script replayToFirstMaster(int index, String kind) {
        return checked(() -> shard(index).masters.getFirst().receive(firstReceived(index, kind)));
    }

    private Packet firstReceived(int index, String kind) {
        return world.past.stream()
                .filter(packet -> packet.recipient() == index && packet.kind().equals(kind))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("shard " + index + " has received no " + kind));
    }

    Script breakLink(int index) {
        return checked(master(index)::breakLink);
    }

    // ---- One shard

    Script write(int index) {
        return checked(() -> IntStream.range(0, World.KEYS).forEach(master(index)::write));
    }

    Script tick(int index) {
        return checked(() -> master(index).tick(true));
    }

    Script commit(int index) {
        return checked(() -> shard(index).commit(false));
    }

    Script save(int index) {
        return checked(shard(index)::save);
    }

    /// Elects a master that has only the committed stream. The deposed master keeps its lease.
    Script failOver(int index) {
        return checked(() -> shard(index).failOverTo(shard(index).committed(), true));
    }

    /// Elects a master that has the first master's uncommitted stream. The deposed master keeps its lease.
    Script failOverToFirstStream(int index) {
        return checked(() -> shard(index).failOverTo(shard(index).masters.getFirst().head, true));
    }

    /// Runs an unproven election that loses nothing.
    Script restart(int index) {
        return checked(() -> shard(index).loseDataAfter(master(index).head, false));
    }

    /// Runs an unproven election that loses everything since the start of the script.
    Script rollBack(int index) {
        return checked(() -> shard(index).loseDataAfter(initial.get(index), false));
    }

    /// Runs an unproven election that loses the whole stream.
    Script wipe(int index) {
        return checked(() -> shard(index).loseDataAfter(shard(index).start, false));
    }

    // ---- The clock and the operator

    Script advance(long nanos) {
        world.nowNanos += nanos;
        return this;
    }

    Script expireLeases() {
        return advance(world.isolationTimeoutNanos);
    }

    /// Changes the spec so that it no longer includes the source.
    Script scaleIn() {
        world.intent = ShardingIntent.even(1, ShardingIntent.Migrations.ALLOWED);
        return this;
    }

    /// Runs the operator, and delivers only the commands of its rounds.
    Script runOperator() {
        return runOperatorUntil(() -> false);
    }

    /// Runs a round until its result is stored. The shards are still frozen then.
    Script decideRound() {
        return runOperatorUntil(() -> world.status
                .state()
                .round()
                .filter(ShardingState.Round::isDecided)
                .isPresent());
    }

    private Script runOperatorUntil(BooleanSupplier isDone) {
        expireLeases();
        for (int i = 0; i < MAX_EXCHANGES && !isDone.getAsBoolean(); i++) {
            world.scheduled().forEach(shard -> commit(shard.index));
            new Operator(world).step();
            deliver("FREEZE").deliver("ASSIGN");
        }
        return this;
    }

    /// Ends the script, and checks that the set recovers.
    void recover() {
        RecoveryPhase recovery = new RecoveryPhase(world);
        recovery.endMigrations();
        recovery.scaleTo(world.intent.shards());
    }

    private Script checked(Runnable step) {
        step.run();
        world.invariants.checkOneWriter();
        return this;
    }

    private Shard shard(int index) {
        return Objects.requireNonNull(world.shards.get(index));
    }

    private Master master(int index) {
        return shard(index).master();
    }
}
