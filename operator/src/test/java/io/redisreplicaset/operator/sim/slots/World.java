package io.redisreplicaset.operator.sim.slots;

import io.redisreplicaset.datanode.slots.HashSlot;
import io.redisreplicaset.operator.sharding.ShardingIntent;
import io.redisreplicaset.operator.sharding.ShardingState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Supplier;

/// Everything that exists in one run. The seed determines all of it.
final class World {
    /// The number of simulated keys. They are spread over the slots.
    static final int KEYS = 4;

    static final int MAX_SHARDS = 4;
    static final long MILLISECOND = 1_000_000;

    private static final boolean IS_TRACED = Boolean.getBoolean("sim.trace");

    /// The stored status.
    ///
    /// @param losses how often it was lost or replaced by an older one
    record Status(ShardingState state, int version, int losses) {}

    final SplittableRandom random;
    final Tampering bug;
    final boolean hasVolumes;
    final long isolationTimeoutNanos;
    final Invariants invariants;
    final Map<Integer, Shard> shards = new TreeMap<>();
    final List<Packet> network = new ArrayList<>();
    /// The packets that have left the network, for replays.
    final List<Packet> past = new ArrayList<>();

    final List<ShardingState> earlierStates = new ArrayList<>();
    /// How often each kind of event happened.
    final Map<String, Long> counts = new TreeMap<>();

    ShardingIntent intent;
    Status status = new Status(ShardingState.EMPTY, 0, 0);
    long nowNanos;
    long freeBytes = Long.MAX_VALUE;

    private final int[] slots = new int[KEYS];
    private int serial;

    World(long seed, Tampering bug, boolean hasVolumes) {
        this.random = new SplittableRandom(seed);
        this.bug = bug;
        this.hasVolumes = hasVolumes;
        this.isolationTimeoutNanos = pick(List.of(20, 150, 1_000)) * MILLISECOND;
        this.intent = ShardingIntent.even(random.nextInt(2, MAX_SHARDS), ShardingIntent.Migrations.ALLOWED);
        this.invariants = new Invariants(this);
        int width = HashSlot.COUNT / KEYS;
        Arrays.setAll(slots, key -> key * width + random.nextInt(width));
    }

    int slotOf(int key) {
        return slots[key];
    }

    int nextSerial() {
        return ++serial;
    }

    boolean chance(double probability) {
        return random.nextDouble() < probability;
    }

    <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    void count(String event) {
        counts.merge(event, 1L, Long::sum);
    }

    void log(Supplier<String> line) {
        if (IS_TRACED) {
            System.err.println(nowNanos / MILLISECOND + " " + line.get());
        }
    }

    List<Shard> scheduled() {
        List<Shard> scheduled = new ArrayList<>(shards.values());
        scheduled.removeIf(shard -> !shard.isScheduled());
        return scheduled;
    }

    void create(int index) {
        if (!shards.containsKey(index)) {
            shards.put(index, new Shard(this, index, "uid" + nextSerial()));
        }
    }

    void delete(int index, String uid) {
        if (shards.values().removeIf(shard -> shard.uid.equals(uid))) {
            log(() -> "shard " + index + " is deleted");
            count("deleted shards");
        }
    }

    void store(ShardingState state, boolean isLoss) {
        log(() -> (isLoss ? "status reverts to " : "status: ") + state.text());
        earlierStates.add(status.state);
        status = new Status(state, status.version + 1, status.losses + (isLoss ? 1 : 0));
    }

    void send(Packet packet) {
        if (!network.contains(packet)) {
            network.add(packet);
        }
    }

    Packet take(int index) {
        past.add(network.remove(index));
        return past.getLast();
    }

    void deliver(Packet packet, boolean mayBeDeposed) {
        Shard shard = shards.get(packet.recipient());
        if (shard != null
                && shard.isScheduled()
                && !(packet instanceof Packet.Command command && !command.uid().equals(shard.uid))) {
            (mayBeDeposed ? pick(shard.recentMasters()) : shard.master()).receive(packet);
            invariants.checkOneWriter();
        }
    }
}
