package io.redisreplicaset.operator.torture;

import io.redisreplicaset.operator.node.NodeConnection;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// One workload client. It runs one operation at a time, and reconnects when its connection is unusable.
final class Client {
    private static final int PAUSE_AFTER_FAILURE_MILLIS = 20;

    /// A client stops pipelining after this many operations, so that a long schedule's history fits in memory.
    private static final int MAX_PIPELINED = 80_000;

    /// How a client chooses its data node.
    enum Routing {
        /// Connects through the master's port or Service.
        FRONT,
        /// Connects directly to the current master, and keeps the connection even if that node's role changes.
        OLD_CONNECTION,
        /// Always connects to the same node.
        ONE_NODE
    }

    private final int number;
    private final Routing routing;
    private final String fixedNode;
    private final SetAccess system;
    private final Masterships masterships;
    private final Work work;
    private final int pauseMicros;
    private final int pipeline;
    /// Confined to this client's thread until that thread has ended.
    private final List<Operation> history = new ArrayList<>();
    private final Thread thread;
    private volatile boolean ends;
    private @Nullable RuntimeException crash;
    private @Nullable NodeConnection connection;
    private ConnectionInfo contact;

    Client(
            int number,
            Routing routing,
            SetAccess system,
            Masterships masterships,
            SplittableRandom random,
            int pauseMicros,
            int pipeline) {
        this.number = number;
        this.routing = routing;
        this.fixedNode = system.nodes().get(number % system.nodes().size());
        this.system = system;
        this.masterships = masterships;
        this.work = new Work(number, random, system.hasModules());
        this.pauseMicros = pauseMicros;
        this.pipeline = pipeline;
        this.contact = new ConnectionInfo(number, "", 0, false, false);
        this.thread = Thread.ofVirtual().name("client-" + number).unstarted(this::run);
    }

    void start() {
        thread.start();
    }

    /// Stops the client after its current operation.
    void end() {
        ends = true;
    }

    /// Waits for the client to stop, and returns its operations.
    List<Operation> history() throws InterruptedException {
        thread.join();
        if (crash != null) {
            throw new IllegalStateException("client " + number + " ended early, so the load was incomplete", crash);
        }
        return history;
    }

    private void run() {
        try {
            while (!ends) {
                if (connection == null && !connect()) {
                    TimeUnit.MILLISECONDS.sleep(PAUSE_AFTER_FAILURE_MILLIS);
                    continue;
                }
                if (contact.isOutdatedIn(masterships.latestEpoch()) && !identify()) {
                    continue;
                }
                operate();
            }
        } catch (InterruptedException wanted) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException bug) {
            crash = bug;
        } finally {
            disconnect();
        }
    }

    private void operate() throws InterruptedException {
        history.addAll(
                work.next(Objects.requireNonNull(connection), contact, history.size() < MAX_PIPELINED ? pipeline : 1));
        Operation done = history.getLast();
        switch (done.outcome()) {
            case OK -> TimeUnit.MICROSECONDS.sleep(pauseMicros);
            // A late reply would be mistaken for the reply to the next command.
            case UNKNOWN -> disconnect();
            case FAILED -> {
                if (routing != Routing.ONE_NODE && !done.verb().canFailOnHealthyMaster()) {
                    disconnect();
                }
                TimeUnit.MILLISECONDS.sleep(PAUSE_AFTER_FAILURE_MILLIS);
            }
        }
    }

    private boolean connect() {
        try {
            connection = switch (routing) {
                case FRONT -> system.connectToMaster();
                case OLD_CONNECTION ->
                    system.connectTo(system.sampleMaster()
                            .orElseThrow(() -> new IOException("no master yet"))
                            .master());
                case ONE_NODE -> system.connectTo(fixedNode);
            };
        } catch (IOException refused) {
            return false;
        }
        return identify();
    }

    /// Asks which data node answers on the connection, and disconnects if none does.
    private boolean identify() {
        try {
            SetAccess.NodeIdentity answerer = system.identifyNode(Objects.requireNonNull(connection));
            boolean isThroughFront = routing == Routing.FRONT;
            contact = new ConnectionInfo(
                    number, answerer.node(), answerer.epoch(), isThroughFront, isThroughFront || answerer.isMaster());
            return true;
        } catch (IOException silent) {
            disconnect();
            return false;
        }
    }

    private void disconnect() {
        if (connection != null) {
            connection.close();
            connection = null;
        }
    }
}
