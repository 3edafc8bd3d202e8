package io.redisreplicaset.operator.sim.engine;

import static io.redisreplicaset.operator.sim.engine.Timeline.MS;
import static io.redisreplicaset.operator.sim.engine.Timeline.SECOND;

import io.redisreplicaset.datanode.resp.RespValue;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/// One run: a set starts under load, and must recover and converge after each round of [Faults].
final class EngineSim {
    private static final int ROUNDS = 4;
    private static final int MASTER_PORT_CLIENTS = 3;
    private static final long MAX_RECOVERY_NANOS = 120 * SECOND;
    private static final long CHECK_NANOS = 100 * MS;
    private static final InetAddress CLIENT_HOST = SimNetwork.host(200);

    private final World world;
    private final Timeline time;
    private final SimCluster cluster;
    private final History history;
    private final List<SimClient> clients = new ArrayList<>();

    private EngineSim(World world) {
        this.world = world;
        this.time = world.time();
        this.cluster = new SimCluster(world);
        this.history = new History(world.scenario().durability().waitsForQuorum());
    }

    /// Runs a seed, and throws an error with the end of its trace if a check fails.
    ///
    /// @param directory receives the volumes, which are emptied at the end
    static Trace run(long seed, Path directory) throws IOException {
        World world = World.of(seed, directory);
        EngineSim sim = new EngineSim(world);
        Files.writeString(world.passwordFile(), Scenario.PASSWORD);
        try {
            sim.run();
            return world.trace();
        } catch (AssertionError | RuntimeException failure) {
            throw new AssertionError(
                    "seed " + seed + ": " + failure.getMessage() + "\n" + world.scenario() + "\n"
                            + world.trace().tail() + "\nAgain: -Dsim.first=" + seed + " -Dsim.seeds=1",
                    failure);
        } finally {
            sim.cluster.pods().forEach(Pod::destroy);
        }
    }

    private void run() {
        cluster.startOperator();
        for (int i = 0; i <= MASTER_PORT_CLIENTS; i++) {
            int port = i < MASTER_PORT_CLIENTS ? Pod.MASTER_PORT : Pod.PORT;
            clients.add(new SimClient(world, cluster, history, CLIENT_HOST, port));
        }
        recover();
        Faults faults = new Faults(world, cluster);
        for (int round = 0; round < ROUNDS; round++) {
            time.runFor(time.between(500 * MS, 2 * SECOND));
            faults.runRound();
            recover();
        }
    }

    private void recover() {
        long before = history.acknowledgements();
        await("the set has not recovered", () -> cluster.isHealthy() && history.acknowledgements() > before);
        clients.forEach(client -> client.pause(true));
        await("the members' replication offsets differ", this::verifyDigests);
        await("the set has not stayed healthy", () -> verifyHistory() && cluster.isHealthy());
        countBacklogUse();
        cluster.pods().forEach(Pod::recovered);
        clients.forEach(client -> client.pause(false));
        world.trace().add("checks", "converged", history.acknowledgements() + " writes, " + time.events() + " events");
    }

    private void await(String failure, BooleanSupplier condition) {
        long deadline = time.now() + MAX_RECOVERY_NANOS;
        do {
            if (time.now() > deadline) {
                throw new AssertionError(failure + " after " + MAX_RECOVERY_NANOS / SECOND + " s without faults");
            }
            time.runFor(CHECK_NANOS);
        } while (!condition.getAsBoolean());
    }

    /// Members that stay at the same offset of the same replication stream must have the same data.
    ///
    /// @return false if they were not at one offset throughout, or one has not answered
    private boolean verifyDigests() {
        Optional<List<String>> position = commonPosition();
        if (position.isEmpty()) {
            return false;
        }
        List<RespValue> replies = askAll("DEBUG", "DIGEST");
        if (replies.stream().anyMatch(RespValue.Failure.class::isInstance) || !position.equals(commonPosition())) {
            return false;
        }
        List<String> digests = replies.stream().map(RespValue::asText).toList();
        if (Set.copyOf(digests).size() > 1) {
            throw new AssertionError("the members' digests differ at " + position.get() + ": " + digests);
        }
        world.trace().add("checks", "digest", digests.getFirst());
        return true;
    }

    /// The replication id and offset, if all members report the same.
    private Optional<List<String>> commonPosition() {
        List<List<String>> positions = askAll("INFO", "replication").stream()
                .map(info -> info.asText()
                        .lines()
                        .filter(line -> line.startsWith("master_replid:") || line.startsWith("master_repl_offset:"))
                        .toList())
                .distinct()
                .toList();
        return Optional.of(positions.getFirst()).filter(fields -> positions.size() == 1 && fields.size() == 2);
    }

    /// @return false if the master has not answered
    private boolean verifyHistory() {
        long floor = history.floor();
        RespValue reply = ask(cluster.master().address(Pod.MASTER_PORT), "LRANGE", History.KEY, "0", "-1");
        if (!(reply instanceof RespValue.Sequence(List<RespValue> elements))) {
            return false;
        }
        history.verify(floor, elements.stream().map(RespValue::asText).toList());
        return true;
    }

    private void countBacklogUse() {
        String info =
                ask(cluster.master().address(Pod.PORT), "INFO", "replication").asText();
        for (String field : List.of("repl_backlog_disk_bytes", "repl_throttled_ms")) {
            if (info.lines().anyMatch(line -> line.startsWith(field + ":") && !line.equals(field + ":0"))) {
                world.trace().count(field + " above 0", 1);
            }
        }
    }

    private List<RespValue> askAll(String... command) {
        return cluster.pods().stream()
                .map(pod -> ask(pod.address(Pod.PORT), command))
                .toList();
    }

    /// Runs the simulation until the reply arrives. A broken connection is returned as an error reply.
    private RespValue ask(InetSocketAddress address, String... command) {
        List<RespValue> replies = new ArrayList<>();
        RespConnection connection = new RespConnection(world, CLIENT_HOST, address);
        connection.call(
                List.of(List.of(command)),
                Duration.ofSeconds(1),
                replies::addAll,
                why -> replies.add(new RespValue.Failure(why)));
        while (replies.isEmpty()) {
            time.runFor(MS);
        }
        connection.close();
        return replies.getFirst();
    }
}
