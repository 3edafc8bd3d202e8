package io.redisreplicaset.operator.plugin;

import io.fabric8.kubernetes.api.model.Secret;
import io.redisreplicaset.operator.api.AuthSpec;
import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisShardedSet;
import io.redisreplicaset.operator.api.RedisShardedSetStatus;
import io.redisreplicaset.operator.desired.NodeSecret;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Connections to the masters of a set, which together have every key once: one for a replica set, and one per shard.
/// They follow no failover and no slot migration. [#checkUnchanged] shows that there was none.
final class ShardMasters implements Closeable {
    static final int SLOTS = 16_384;

    /// Longer than a switchover's pause, and than dumping a very large key.
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private static final Duration REPLICA_TIMEOUT = Duration.ofMinutes(1);
    private static final int FIRST_SLOT_COLUMN = 8;
    private static final int CRC16_POLYNOMIAL = 0x1021;

    /// @param set the replica set or shard, as it was when the connection was opened
    private record Master(TargetSet.Single set, PodConnection connection, BitSet slots) {}

    private final TargetSet set;
    private final List<Master> masters = new ArrayList<>();
    private final List<PodConnection> connections = new ArrayList<>();

    private ShardMasters(TargetSet set) {
        this.set = set;
    }

    /// Returns why not every key has a lasting master now.
    static Optional<String> obstacle(TargetSet set) {
        if (set instanceof TargetSet.Sharded(NamedSet _, RedisShardedSet sharded)) {
            RedisShardedSetStatus status = sharded.getStatus();
            if (status.servedSlots() < SLOTS
                    || status.slotsToMove() > 0
                    || !status.migrations().isEmpty()
                    || status.shards().size() != sharded.getSpec().shards()) {
                return Optional.of(set.name() + " is resharding, or does not serve all slots: " + status.phaseReason());
            }
        }
        List<RedisReplicaSet> existing = set.replicaSets();
        if (existing.size() < set.replicaSetNames().size()) {
            return Optional.of(set.name() + " lacks a shard");
        }
        return existing.stream()
                .filter(each ->
                        each.getStatus().master() == null || !each.getStatus().holds(ConditionType.MASTER_AVAILABLE))
                .findFirst()
                .map(each -> each.getMetadata().getName() + " has no master: "
                        + each.getStatus().phaseReason());
    }

    /// @param user one of `spec.auth.users`; empty for `default`
    static PodConnection.Login login(TargetSet.Single set, Optional<String> user) throws PluginException {
        if (user.isEmpty() || user.get().equals("default")) {
            return PodConnection.Login.defaultUser(set);
        }
        List<AuthSpec.User> users = Objects.requireNonNullElse(
                        set.resource().getSpec().auth(), AuthSpec.UNSAID)
                .users();
        AuthSpec.SecretRef secret = users.stream()
                .filter(each -> each.name().equals(user.get()))
                .findFirst()
                .orElseThrow(() -> new PluginException("--user: expected one of spec.auth.users "
                        + users.stream().map(AuthSpec.User::name).toList() + ", got " + user.get()))
                .secretRef();
        String password = NodeSecret.password(set.named().sibling(secret.name()).require(Secret.class), secret.key())
                .orElseThrow(() -> new PluginException("the Secret " + secret.name() + " has no key " + secret.key()));
        return PodConnection.Login.of(user.get(), password);
    }

    static ShardMasters open(PortForwards forwards, TargetSet set, Optional<String> user)
            throws PluginException, IOException {
        ShardMasters opened = new ShardMasters(set);
        try {
            for (RedisReplicaSet each : set.replicaSets()) {
                opened.connect(forwards, set.single(each), user);
            }
            BitSet all = new BitSet();
            opened.masters.forEach(master -> all.or(master.slots));
            int owned = opened.masters.stream()
                    .mapToInt(master -> master.slots.cardinality())
                    .sum();
            if (all.cardinality() != SLOTS || owned != SLOTS) {
                throw opened.changed();
            }
            return opened;
        } catch (PluginException | IOException | RuntimeException failed) {
            opened.close();
            throw failed;
        }
    }

    private void connect(PortForwards forwards, TargetSet.Single shard, Optional<String> user)
            throws PluginException, IOException {
        String pod = shard.resource().getStatus().master();
        if (pod == null) {
            throw changed();
        }
        PodConnection connection = PodConnection.open(forwards, shard, pod, login(shard, user), TIMEOUT);
        connections.add(connection);
        masters.add(new Master(shard, connection, slots(connection)));
    }

    /// Asks a data node for the slots that it serves as a master.
    private BitSet slots(PodConnection connection) throws PluginException, IOException {
        if (!"master".equals(info(connection, "replication").get("role"))) {
            throw changed();
        }
        BitSet slots = new BitSet();
        if (set instanceof TargetSet.Single) {
            slots.set(0, SLOTS);
            return slots;
        }
        connection
                .call("CLUSTER", "NODES")
                .text()
                .lines()
                .map(line -> List.of(line.split(" ", -1)))
                .filter(columns ->
                        columns.size() > FIRST_SLOT_COLUMN && columns.get(2).contains("myself"))
                .flatMap(columns -> columns.stream().skip(FIRST_SLOT_COLUMN))
                .filter(range -> range.matches("\\d{1,5}(-\\d{1,5})?"))
                .map(range -> range.split("-", -1))
                .forEach(ends -> slots.set(Integer.parseInt(ends[0]), Integer.parseInt(ends[ends.length - 1]) + 1));
        return slots;
    }

    private static Map<String, String> info(PodConnection connection, String section) throws IOException {
        return connection
                .call("INFO", section)
                .text()
                .lines()
                .map(line -> line.split(":", 2))
                .filter(parts -> parts.length == 2)
                .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1], (first, _) -> first));
    }

    String name() {
        return set.name();
    }

    List<PodConnection> all() {
        return List.copyOf(connections);
    }

    PodConnection ownerOf(byte[] key) {
        return ownerOf(slot(key));
    }

    PodConnection ownerOf(int slot) {
        return masters.stream()
                .filter(master -> master.slots.get(slot))
                .findFirst()
                .orElseThrow()
                .connection;
    }

    /// Returns the first slot of a master, or 0 if it has none.
    int firstSlot(PodConnection connection) {
        return Math.max(0, masters.get(connections.indexOf(connection)).slots.nextSetBit(0));
    }

    /// The CRC-16/XMODEM of the key, or of its hash tag.
    static int slot(byte[] key) {
        String text = new String(key, StandardCharsets.ISO_8859_1);
        int open = text.indexOf('{');
        int close = open < 0 ? -1 : text.indexOf('}', open);
        boolean hasTag = close > open + 1;
        int crc = 0;
        for (int at = hasTag ? open + 1 : 0; at < (hasTag ? close : key.length); at++) {
            crc ^= (key[at] & 0xFF) << Byte.SIZE;
            for (int bit = 0; bit < Byte.SIZE; bit++) {
                crc = (crc & 0x8000) == 0 ? crc << 1 : (crc << 1) ^ CRC16_POLYNOMIAL;
            }
        }
        return crc & (SLOTS - 1);
    }

    /// The numbers of the databases that have keys.
    SortedSet<Integer> databases() throws IOException {
        SortedSet<Integer> numbers = new TreeSet<>();
        for (PodConnection connection : connections) {
            info(connection, "keyspace").keySet().stream()
                    .filter(name -> name.matches("db\\d{1,9}"))
                    .forEach(name -> numbers.add(Integer.valueOf(name.substring("db".length()))));
        }
        return numbers;
    }

    void select(int database) throws PluginException, IOException {
        for (PodConnection connection : connections) {
            if (connection.call("SELECT", String.valueOf(database)) instanceof PodReply.Failure(String error)) {
                throw new PluginException(connection.pod() + " refused the database " + database + ": " + error);
            }
        }
    }

    List<ShardMemory> memory() throws IOException {
        List<ShardMemory> all = new ArrayList<>();
        for (Master master : masters) {
            all.add(ShardMemory.of(master.set.name(), master.slots, info(master.connection, "memory")));
        }
        return all;
    }

    long evictedKeys() throws IOException {
        long sum = 0;
        for (PodConnection connection : connections) {
            sum += Long.parseLong(info(connection, "stats").getOrDefault("evicted_keys", "0"));
        }
        return sum;
    }

    /// Waits until the ready replicas have what these connections wrote, so that an Async failover keeps it.
    void awaitReplicas() throws PluginException, IOException {
        for (Master master : masters) {
            RedisReplicaSet now = master.set.reread().resource();
            // WAIT counts only the replicas that the master feeds itself.
            long direct = Long.parseLong(info(master.connection, "replication").getOrDefault("connected_slaves", "0"));
            long wanted = Math.min(direct, now.getStatus().readyReplicas() - 1);
            if (wanted > 0
                    && master.connection
                                    .call("WAIT", String.valueOf(wanted), String.valueOf(REPLICA_TIMEOUT.toMillis()))
                                    .number()
                            < wanted) {
                throw new PluginException("the replicas of " + master.connection.pod()
                        + " did not confirm the keys within " + REPLICA_TIMEOUT.toSeconds() + " s");
            }
        }
    }

    /// Fails if a master or its slots have changed, in which case a scan may have missed keys, or writes may be lost.
    void checkUnchanged() throws PluginException, IOException {
        for (Master master : masters) {
            if (!slots(master.connection).equals(master.slots)
                    || master.set.reread().resource().getStatus().masterEpoch()
                            != master.set.resource().getStatus().masterEpoch()) {
                throw changed();
            }
        }
    }

    private PluginException changed() {
        return new PluginException(set.name() + " has changed a master or moved slots during the restore");
    }

    @Override
    public void close() throws IOException {
        for (PodConnection connection : connections) {
            connection.close();
        }
    }
}
