package io.redisreplicaset.operator.sim.engine;

import io.redisreplicaset.datanode.resp.RespValue;
import io.redisreplicaset.operator.api.SourceState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/// The sets that have joined a run, with their writers, and the checks that span them.
final class SetsChecks {
    private final World world;
    private final Probe probe;
    /// Shared by all writers, so that a write that a cut-over loses, or a second primary, breaks it.
    private final History history = new History(true);

    private final ExtendedHistory extendedHistory = new ExtendedHistory(true);
    private final WriteTimes times;
    private final List<SimCluster> sets = new ArrayList<>();
    private final List<SetWriter> writers = new ArrayList<>();
    private final List<ExtendedWriter> extendedWriters = new ArrayList<>();

    SetsChecks(World world) {
        this.world = world;
        this.probe = new Probe(world);
        this.times = new WriteTimes(world.time());
    }

    List<SimCluster> sets() {
        return sets;
    }

    /// Gives a set a writer. A new standby must already follow, because it takes writes until then.
    void add(SimCluster set) {
        sets.add(set);
        writers.add(new SetWriter(world, set, history, times));
        extendedWriters.add(new ExtendedWriter(world, set, extendedHistory));
    }

    private void pauseWriters(boolean pauses) {
        writers.forEach(writer -> writer.pause(pauses));
        extendedWriters.forEach(writer -> writer.pause(pauses));
    }

    void awaitHealthy(SimCluster set) {
        probe.await(set.name() + " has not recovered", set::isHealthy);
    }

    void awaitFollowing(SimCluster set) {
        probe.await(
                set.name() + " does not follow its source",
                () -> set.source().is(SourceState.FOLLOWING) && !set.source().hasRequest() && set.isHealthy());
    }

    /// Without faults, every request must be carried out or refused.
    void awaitAnswers() {
        probe.await(
                "a request is neither done nor refused",
                () -> sets.stream()
                        .allMatch(set -> set.isHealthy() && !set.source().hasRequest()));
    }

    /// Returns the sets that take a write now: at most one, unless a cut-over moves the writes between the probes.
    List<SimCluster> writable() {
        return sets.stream().filter(this::takesWrite).toList();
    }

    private boolean takesWrite(SimCluster set) {
        return Probe.isOk(probe.ask(set.service(), "SET", "progress", set.name()));
    }

    void awaitWrite() {
        probe.await("all sets are read-only", () -> !writable().isEmpty());
    }

    /// Returns the only set that takes writes. No cut-over may be running.
    SimCluster awaitPrimary() {
        List<SimCluster> found = new ArrayList<>();
        probe.await("all sets are read-only", () -> found.addAll(writable()));
        if (found.size() > 1) {
            throw new AssertionError(
                    "two primaries: " + found.stream().map(SimCluster::name).toList());
        }
        return found.getFirst();
    }

    /// The primary must have every acknowledged write, and every member of these standbys the same data as it.
    void awaitConvergence(SimCluster primary, List<SimCluster> standbys) {
        standbys.forEach(this::awaitFollowing);
        pauseWriters(true);
        List<Pod> pods = new ArrayList<>(primary.pods());
        standbys.forEach(standby -> pods.addAll(standby.pods()));
        long floor = history.floor();
        probe.await("the sets' digests differ", () -> haveOneDigest(pods));
        standbys.forEach(standby -> times.reached(standby, floor));
        probe.await(
                primary.name() + " has not stayed healthy",
                () -> probe.verify(history, primary) && extendedHistory.verify(probe, primary));
        pauseWriters(false);
        world.trace().add("checks", "converged", pods.size() + " pods, " + history.acknowledgements() + " writes");
    }

    /// Lets time pass without writes, which would only cost CPU time.
    void idle(long nanos) {
        pauseWriters(true);
        world.time().runFor(nanos);
        pauseWriters(false);
    }

    /// A set that was restored from the archive of `original` must have the list that the original had at `target`.
    void verifyRestored(SimCluster restored, SimCluster original, Instant target) {
        List<String> list = probe.list(restored).orElseThrow();
        history.verifyPrefix(list);
        times.verify(original, target, list);
    }

    private boolean haveOneDigest(List<Pod> pods) {
        List<RespValue> replies = pods.stream()
                .map(pod -> probe.ask(pod.address(Pod.PORT), "DEBUG", "DIGEST"))
                .toList();
        return replies.stream().noneMatch(RespValue.Failure.class::isInstance)
                && replies.stream().map(RespValue::asText).distinct().count() == 1;
    }
}
