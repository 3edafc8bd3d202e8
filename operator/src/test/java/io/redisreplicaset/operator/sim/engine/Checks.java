package io.redisreplicaset.operator.sim.engine;

import io.redisreplicaset.datanode.resp.RespValue;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The checks of progress and convergence. Each runs the simulation until it passes, or fails at a deadline.
final class Checks {
    private final World world;
    private final Timeline time;
    private final SimCluster cluster;
    private final History history;
    private final ExtendedHistory extendedHistory;
    private final ExtendedWriter extendedWriter;
    private final Probe probe;
    private Optional<LonelyWrite> lonelyWrite = Optional.empty();

    Checks(World world, SimCluster cluster, History history) {
        this.world = world;
        this.time = world.time();
        this.cluster = cluster;
        this.history = history;
        this.extendedHistory = new ExtendedHistory(world.scenario().durability().waitsForQuorum());
        this.extendedWriter = new ExtendedWriter(world, cluster, extendedHistory);
        this.probe = new Probe(world);
    }

    /// Without faults, the set must become healthy and take writes, and its members must converge.
    void awaitRecovery(List<SimClient> clients) {
        long before = history.acknowledgements();
        probe.await("the set has not recovered", () -> cluster.isHealthy() && history.acknowledgements() > before);
        clients.forEach(client -> client.pause(true));
        extendedWriter.pause(true);
        probe.await("the members' replication offsets differ", this::verifyDigests);
        probe.await(
                "the set has not stayed healthy",
                () -> probe.verify(history, cluster) && extendedHistory.verify(probe, cluster) && cluster.isHealthy());
        lonelyWrite.ifPresent(write -> write.verify(cluster));
        lonelyWrite = Optional.empty();
        cluster.recovered();
        clients.forEach(client -> client.pause(false));
        extendedWriter.pause(false);
        world.trace().add("checks", "converged", history.acknowledgements() + " writes, " + time.events() + " events");
    }

    /// The set must take a write through one of these members, which the lasting fault has spared.
    void awaitWrite(List<Pod> majority) {
        probe.await(
                "a connected, intact majority has taken no write",
                () -> Probe.isOk(probe.ask(time.anyOf(majority).address(Pod.MASTER_PORT), "SET", "progress", "1")));
        world.trace().add("checks", "write during a lasting fault", "acknowledged");
    }

    /// Makes the member save. While its volume is undamaged, the set may then lose no older data, even in `Async`.
    void awaitSave(Pod pod) {
        probe.await(pod.name() + " has not saved", () -> Probe.isOk(probe.ask(pod.address(Pod.PORT), "SAVE")));
        history.saved();
        extendedHistory.array().saved();
    }

    /// Makes the member rewrite its AOF.
    void awaitAofRewrite(Pod pod) {
        probe.await(
                pod.name() + " has not begun an AOF rewrite",
                () -> !(probe.ask(pod.address(Pod.PORT), "BGREWRITEAOF") instanceof RespValue.Failure));
        probe.await(pod.name() + " has not rewritten its AOF", () -> {
            String info =
                    probe.ask(pod.address(Pod.PORT), "INFO", "persistence").asText();
            return info.contains("aof_rewrite_in_progress:0") && info.contains("aof_rewrite_scheduled:0");
        });
    }

    /// Stops the JSON and Bloom writes until the end of the next [#awaitRecovery].
    void pauseExtendedWrites() {
        extendedWriter.pause(true);
    }

    /// Makes a master that is cut off save a write, which the next recovery must account for.
    void saveLonelyWrite(Pod master) {
        lonelyWrite = LonelyWrite.save(world, master, cluster.record().masterEpoch(), history.newElement());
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

    private List<RespValue> askAll(String... command) {
        return cluster.pods().stream()
                .map(pod -> probe.ask(pod.address(Pod.PORT), command))
                .toList();
    }
}
