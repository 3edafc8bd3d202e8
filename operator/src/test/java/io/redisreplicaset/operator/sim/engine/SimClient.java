package io.redisreplicaset.operator.sim.engine;

import static io.redisreplicaset.operator.sim.engine.Timeline.MS;

import io.redisreplicaset.datanode.resp.RespValue;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A client that sends one request at a time, and reconnects to a random member after any error.
final class SimClient {
    static final InetAddress HOST = SimNetwork.host(200);
    private static final List<String> HELLO = List.of("HELLO", "2");
    private static final List<String> LENGTH = List.of("LLEN", History.KEY);
    private static final int KEYS = 200;
    private static final int MAX_VALUE_BYTES = 2 * 1024;
    private static final int BURST_WRITES = 32;

    /// A burst overwrites its own keys beyond this size, so that snapshots and digests stay cheap.
    private static final int MAX_BURST_DATA_BYTES = 256 * 1024;

    /// The source of all large values. It is random, so that the RDB's compression does not shrink them.
    private static final String NOISE = new SplittableRandom(0)
            .ints(MAX_BURST_DATA_BYTES, 0, 128)
            .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
            .toString();

    /// The errors of a member that is loading, is not the master, or lacks a quorum.
    private static final Set<String> EXPECTED_ERRORS =
            Set.of("LOADING", "MASTERDOWN", "NOQUORUM", "NOREPLICAS", "READONLY");

    private final World world;
    private final Timeline time;
    private final SimCluster cluster;
    private final History history;
    private final int port;
    private @Nullable RespConnection connection;
    private String member = "";
    private boolean isPaused;
    private int burstWritesLeft;
    private int burstValueBytes;

    /// @param port on [Pod#MASTER_PORT] the client reads and writes; on [Pod#PORT] it only reads
    SimClient(World world, SimCluster cluster, History history, int port) {
        this.world = world;
        this.time = world.time();
        this.cluster = cluster;
        this.history = history;
        this.port = port;
        next();
    }

    void pause(boolean pauses) {
        isPaused = pauses;
        burstWritesLeft = 0;
    }

    /// Writes about this much as fast as the set accepts it.
    void burst(long bytes) {
        cluster.markMemoryPressure();
        burstWritesLeft = BURST_WRITES;
        burstValueBytes = Math.toIntExact(bytes / BURST_WRITES);
    }

    boolean isBursting() {
        return burstWritesLeft > 0;
    }

    private void next() {
        boolean hurries = isBursting() && connection != null && !connection.isClosed();
        time.after(time.between(0, hurries ? MS : 100 * MS), () -> {
            if (isPaused) {
                next();
            } else if (port == Pod.PORT) {
                readIfMaster();
            } else if (isBursting()) {
                writeBurst();
            } else {
                switch (time.random().nextInt(3)) {
                    case 0 -> append();
                    case 1 -> read();
                    default -> writeOtherKey();
                }
            }
        });
    }

    private void append() {
        String element = history.newElement();
        long floor = history.floor();
        call(List.of(List.of("RPUSH", History.KEY, element)), replies -> {
            history.appended(element, floor, number(replies.getFirst()));
            world.trace().count("acknowledged RPUSH", 1);
        });
    }

    private void read() {
        long floor = history.floor();
        call(List.of(LENGTH), replies -> checkRead(floor, replies.getFirst()));
    }

    /// A read on a member's own port must be linearizable if that member calls itself the master.
    private void readIfMaster() {
        long floor = history.floor();
        call(List.of(HELLO, LENGTH, HELLO), replies -> {
            if (Stream.of(replies.getFirst(), replies.getLast())
                    .allMatch(hello -> hello.asText().contains("role, master"))) {
                checkRead(floor, replies.get(1));
            } else {
                disconnect();
            }
        });
    }

    private void checkRead(long floor, RespValue length) {
        history.read(member + ":" + port, floor, number(length));
        if (world.scenario().durability().waitsForQuorum()) {
            world.trace().count("linearizable read on port " + port, 1);
        }
    }

    /// Fills the backlog, the snapshots and the memory. Only the digests check these keys.
    private void writeOtherKey() {
        String key = Long.toString(time.between(1, KEYS));
        String value = history.newElement();
        List<String> command = switch (time.random().nextInt(8)) {
            case 0 -> List.of("HSET", "hash", key, value);
            case 1 -> List.of("ZINCRBY", "zset", "1.5", key);
            case 2 -> List.of("XADD", "stream", "MAXLEN", "50", "*", key, value);
            case 3 -> List.of("SET", "short:" + key, value, "PX", Long.toString(time.between(1, 2_000)));
            default -> List.of("SET", "large:" + key, noise((int) time.between(1, MAX_VALUE_BYTES)), "EX", "3600");
        };
        call(List.of(command), _ -> world.trace().count("acknowledged " + command.getFirst(), 1));
    }

    private void writeBurst() {
        String key = "burst:" + time.between(1, MAX_BURST_DATA_BYTES / burstValueBytes);
        call(List.of(List.of("SET", key, noise(burstValueBytes), "EX", "3600")), _ -> burstWritesLeft--);
    }

    private String noise(int bytes) {
        int start = time.random().nextInt(NOISE.length() - bytes);
        return NOISE.substring(start, start + bytes);
    }

    private static long number(RespValue reply) {
        return ((RespValue.Int) reply).value();
    }

    /// An error or a timeout leaves the outcome of a write unknown.
    private void call(List<List<String>> commands, Consumer<List<RespValue>> onSuccess) {
        if (connection == null || connection.isClosed()) {
            Pod pod = time.anyOf(cluster.pods());
            member = pod.name();
            connection = new RespConnection(world, HOST, pod.address(port));
        }
        Duration timeout = Duration.ofMillis(time.oneIn(4) ? 8_000 : 500);
        connection.call(commands, timeout, replies -> answered(replies, onSuccess), _ -> next());
    }

    private void answered(List<RespValue> replies, Consumer<List<RespValue>> onSuccess) {
        List<String> errors = replies.stream()
                .filter(RespValue.Failure.class::isInstance)
                .map(RespValue::asText)
                .toList();
        errors.forEach(this::checkError);
        if (errors.isEmpty()) {
            onSuccess.accept(replies);
        } else {
            disconnect();
        }
        next();
    }

    private void checkError(String error) {
        String code = error.split(" ", 2)[0];
        boolean isExpected = code.equals("OOM") ? cluster.mayLackMemory() : EXPECTED_ERRORS.contains(code);
        if (!isExpected) {
            throw new AssertionError("unexpected error from " + member + ":" + port + ": " + error);
        }
        world.trace().count("error " + code, 1);
    }

    private void disconnect() {
        Objects.requireNonNull(connection).close();
    }
}
