package io.redisreplicaset.operator.sim;

import io.redisreplicaset.datanode.membership.StatusEvent;
import io.redisreplicaset.operator.api.Durability;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.SetIntent;
import io.redisreplicaset.operator.topology.model.SetRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

/// One simulated set and its environment: network, pods, record store, coordinators and clients. The seed and the
/// settings determine the whole run.
final class Sim {
    static final String SET_ID = "set";
    static final String API = "api";
    private static final long POLL_INTERVAL = 50 * VirtualTime.MS;

    /// An action that runs once, as soon as its condition is true.
    private record Trigger(BooleanSupplier condition, Runnable then) {}

    private final SimSettings settings;
    private final Mutation mutation;
    private final SplittableRandom random;
    private final VirtualTime time = new VirtualTime();
    private final Trace trace = new Trace(time);
    private final Network network;
    private final Store store;
    private final Cluster cluster;
    private final Rules rules;
    private final List<Coordinator> coordinators = new ArrayList<>();
    private final List<SimClient> users = new ArrayList<>();
    private final Map<String, String> lastEvents = new HashMap<>();
    private final Map<Reason, Integer> events = new EnumMap<>(Reason.class);
    private final Map<String, Durability> durabilityByRevision = new HashMap<>();
    private final List<Trigger> triggers = new ArrayList<>();
    private Faults faults = Faults.NONE;
    private SetIntent intent;
    private Duration clockSkew = Duration.ZERO;
    private boolean isCalm = true;
    private boolean pingsAreOn = true;
    private long calmExitNanos;
    private long steps;
    private int ids;
    private int writes;

    Sim(SimSettings settings, Mutation mutation, SplittableRandom random) {
        this.settings = settings;
        this.mutation = mutation;
        this.random = random;
        this.network = new Network(time, random.split());
        this.store = new Store(this);
        this.cluster = new Cluster(this);
        this.rules = new Rules(this);
        this.intent = settings.intent();
        durabilityByRevision.put(intent.revision(), intent.durability());
    }

    /// Sets the skew of all clocks. No behaviour may depend on it.
    void setClockSkew(Duration skew) {
        clockSkew = skew;
    }

    /// Makes latencies, delays and sizes random instead of fixed and minimal.
    void randomizeTiming() {
        isCalm = false;
    }

    void faults(Faults drawn) {
        faults = drawn;
    }

    void begin(int userCount) {
        String[] names = {"alpha", "beta"};
        for (int i = 0; i < settings.coordinators(); i++) {
            coordinators.add(new Coordinator(this, names[i], clockSkew.multipliedBy(i + 1)));
        }
        cluster.begin();
        coordinators.forEach(Coordinator::begin);
        for (int i = 1; i <= userCount; i++) {
            SimClient user = new SimClient(this, "user-" + i, random.split());
            users.add(user);
            user.begin();
        }
    }

    // ------------------------------------------------------------------ running

    /// Runs the next event, then every trigger whose condition is now true.
    void step() {
        steps++;
        time.runNext();
        for (Trigger trigger : List.copyOf(triggers)) {
            if (trigger.condition().getAsBoolean()) {
                triggers.remove(trigger);
                trigger.then().run();
            }
        }
    }

    long steps() {
        return steps;
    }

    void runFor(long nanos) {
        long end = time.now() + nanos;
        while (time.nextAt() <= end) {
            step();
        }
        time.idleUntil(end);
    }

    /// Runs the simulation and polls the condition periodically.
    ///
    /// @return whether the condition became true in time
    boolean runUntil(BooleanSupplier condition, long atMostNanos) {
        long end = time.now() + atMostNanos;
        while (!condition.getAsBoolean()) {
            if (time.now() >= end) {
                return false;
            }
            runFor(POLL_INTERVAL);
        }
        return true;
    }

    /// Runs `then` once, directly after the event that makes the condition true.
    void when(BooleanSupplier condition, Runnable then) {
        triggers.add(new Trigger(condition, then));
    }

    // ------------------------------------------------------------------ parts

    SimSettings settings() {
        return settings;
    }

    Mutation mutation() {
        return mutation;
    }

    VirtualTime time() {
        return time;
    }

    Trace trace() {
        return trace;
    }

    Network network() {
        return network;
    }

    Store store() {
        return store;
    }

    Cluster cluster() {
        return cluster;
    }

    Rules rules() {
        return rules;
    }

    Faults faults() {
        return faults;
    }

    List<Coordinator> coordinators() {
        return coordinators;
    }

    List<SimClient> users() {
        return users;
    }

    SetIntent intent() {
        return intent;
    }

    /// Changes the desired state of the set.
    void changeIntent(UnaryOperator<SetIntent> change) {
        intent = change.apply(intent);
        durabilityByRevision.put(intent.revision(), intent.durability());
        cluster.changed();
    }

    /// The mode that the pod was created with.
    Durability durabilityOf(Pod pod) {
        return durabilityByRevision.getOrDefault(pod.revision(), settings.durability());
    }

    /// Whether any pod may have run `Async` so far.
    boolean hasUsedAsync() {
        return durabilityByRevision.containsValue(Durability.ASYNC);
    }

    /// The coordinators learn of it with the next change of a pod.
    void inheritVolumes() {
        intent = IntentChange.inheritVolumes(intent);
    }

    boolean pingsAreOn() {
        return pingsAreOn;
    }

    void pingsAreOff() {
        pingsAreOn = false;
    }

    // ------------------------------------------------------------------ ids and random values

    /// Returns a unique id of 40 hex digits, the first of which is `kind`.
    String freshId(char kind) {
        return kind + String.format("%039x", ++ids);
    }

    int freshWrite() {
        return ++writes;
    }

    int writeBytes() {
        return isCalm ? 40 : 30 + random.nextInt(40);
    }

    long snapshotNanos() {
        return isCalm ? 5 * VirtualTime.MS : random.nextLong(800 * VirtualTime.MS);
    }

    long startNanos() {
        return isCalm ? 300 * VirtualTime.MS : random.nextLong(50, 1_500) * VirtualTime.MS;
    }

    /// The time from a node's final save to its exit. The node responds until it exits.
    long exitNanos() {
        return isCalm ? calmExitNanos : random.nextLong(500 * VirtualTime.MS);
    }

    void exitsTake(long nanos) {
        calmExitNanos = nanos;
    }

    boolean isCalm() {
        return isCalm;
    }

    /// The latency from the process to the disk, and of the completion back to the process.
    long diskNanos() {
        return isCalm ? 0 : random.nextLong(3 * VirtualTime.MS);
    }

    /// The latency of a slow disk, which sometimes exceeds the callers' timeouts.
    long slowDiskNanos() {
        return isCalm ? 3 * VirtualTime.SECOND : random.nextLong(5 * VirtualTime.SECOND);
    }

    /// The delay between a coordinator's decision and its execution.
    long actionDelayNanos() {
        return isCalm ? 0 : random.nextLong(2 * VirtualTime.MS);
    }

    /// The arbitrary origin of a process's monotonic clock.
    long nodeClockOffset() {
        return clockSkew.toNanos() / 3 + (ids % 17) * VirtualTime.SECOND;
    }

    // ------------------------------------------------------------------ notifications

    /// The number of Events that the coordinators emitted, by reason.
    Map<Reason, Integer> events() {
        return events;
    }

    void show(SetRecord record) {
        coordinators.stream()
                .filter(Coordinator::isAlive)
                .forEach(coordinator -> coordinator.learnLater(coordinator.incarnation(), record));
    }

    void show(Cluster.View view) {
        coordinators.stream()
                .filter(Coordinator::isAlive)
                .forEach(coordinator -> coordinator.learnLater(coordinator.incarnation(), view));
    }

    /// Notifies the coordinators that the node's state has changed.
    void notifyWatchers(NodeProcess node, String event) {
        trace.add(node.name(), "tells", event);
        if (event.equals(StatusEvent.COMMITTED.word())
                && store.record().groups().size() > 1) {
            faults.reached(Transition.VOTER_CHANGE_COMMITTED);
        }
        for (Coordinator coordinator : coordinators) {
            network.datagram(node.pod().host(), coordinator.name(), () -> coordinator.nudge(node.name()));
        }
    }

    void emitted(Coordinator by, Reason reason, String message) {
        events.merge(reason, 1, Integer::sum);
        String words = reason.word() + ": " + message;
        if (!words.equals(lastEvents.put(by.name() + reason, words))) {
            trace.add(by.name(), "event", words);
        }
    }

    void saved(Coordinator by, Action.SaveRecord save, boolean isTaken) {
        SetRecord record = save.record();
        trace.add(
                by.name(),
                isTaken ? "writes" : "conflicts",
                "epoch",
                record.epoch(),
                record.attempt()
                        .map(open -> open.kind().words() + " " + open.stage() + " "
                                + open.target().map(target -> target.name()).orElse(""))
                        .orElse("at rest"),
                record.config().voters().stream().map(voter -> voter.name()).toList(),
                record.unfinished()
                        .map(group -> "and "
                                + group.voters().stream()
                                        .map(voter -> voter.name())
                                        .toList())
                        .orElse(""));
    }
}
