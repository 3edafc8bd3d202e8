package io.redisreplicaset.operator.sim.engine;

import static io.redisreplicaset.operator.sim.engine.Timeline.MS;
import static io.redisreplicaset.operator.sim.engine.Timeline.SECOND;

import io.redisreplicaset.datanode.resp.RespValue;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/// The checks of progress and convergence. Each runs the simulation until it passes, or fails at a deadline.
final class Checks {
    private static final long MAX_RECOVERY_NANOS = 120 * SECOND;
    private static final long CHECK_NANOS = 100 * MS;

    private final World world;
    private final Timeline time;
    private final SimCluster cluster;
    private final History history;

    Checks(World world, SimCluster cluster, History history) {
        this.world = world;
        this.time = world.time();
        this.cluster = cluster;
        this.history = history;
    }

    /// Without faults, the set must become healthy and take writes, and its members must converge.
    void awaitRecovery(List<SimClient> clients) {
        long before = history.acknowledgements();
        await("the set has not recovered", () -> cluster.isHealthy() && history.acknowledgements() > before);
        clients.forEach(client -> client.pause(true));
        await("the members' replication offsets differ", this::verifyDigests);
        await("the set has not stayed healthy", () -> verifyHistory() && cluster.isHealthy());
        cluster.recovered();
        clients.forEach(client -> client.pause(false));
        world.trace().add("checks", "converged", history.acknowledgements() + " writes, " + time.events() + " events");
    }

    /// The set must take a write through one of these members, which the lasting fault has spared.
    void awaitWrite(List<Pod> majority) {
        await(
                "a connected, intact majority has taken no write",
                () -> isOk(ask(time.anyOf(majority).address(Pod.MASTER_PORT), "SET", "progress", "1")));
        world.trace().add("checks", "write during a lasting fault", "acknowledged");
    }

    /// Makes the member save. While its volume is undamaged, the set may then lose no older data, even in `Async`.
    void awaitSave(Pod pod) {
        await(pod.name() + " has not saved", () -> isOk(ask(pod.address(Pod.PORT), "SAVE")));
        history.saved();
    }

    private static boolean isOk(RespValue reply) {
        return reply.equals(new RespValue.Simple("OK"));
    }

    private void await(String failure, BooleanSupplier condition) {
        long deadline = time.now() + MAX_RECOVERY_NANOS;
        do {
            if (time.now() > deadline) {
                throw new AssertionError(failure + " after " + MAX_RECOVERY_NANOS / SECOND + " s");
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

    private List<RespValue> askAll(String... command) {
        return cluster.pods().stream()
                .map(pod -> ask(pod.address(Pod.PORT), command))
                .toList();
    }

    /// Runs the simulation until the reply arrives. A broken connection is returned as an error reply.
    private RespValue ask(InetSocketAddress address, String... command) {
        List<RespValue> replies = new ArrayList<>();
        RespConnection connection = new RespConnection(world, SimClient.HOST, address);
        connection.call(
                List.of(List.of(command)),
                Duration.ofSeconds(1),
                replies::addAll,
                why -> replies.add(new RespValue.Failure(why)));
        time.runUntil(() -> !replies.isEmpty(), MAX_RECOVERY_NANOS);
        connection.close();
        return replies.getFirst();
    }
}
