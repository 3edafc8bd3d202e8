package io.redisreplicaset.operator.local;

import io.redisreplicaset.operator.api.Bounds;
import io.redisreplicaset.operator.node.NodeConnection;
import io.redisreplicaset.operator.node.RespReply;
import io.redisreplicaset.operator.node.StatusMap;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/// Checks all ports before startup, so that a conflict is reported in one line and not in each node's log.
final class LocalPorts {
    private static final int LAST_PORT = 65_535;
    private static final Duration STATUS_TIMEOUT = Duration.ofMillis(300);

    /// How long to wait for orphaned nodes of an earlier run to exit.
    private static final Duration EARLIER_RUN_TIMEOUT = Duration.ofSeconds(25);

    /// How long to wait for an unresponsive port owner. It may be an exiting node that is saving with its ports open.
    private static final Duration UNKNOWN_HOLDER_TIMEOUT = Duration.ofSeconds(3);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private enum Holder {
        EARLIER_RUN,
        ANOTHER,
        UNKNOWN
    }

    /// The replica set's id and password, used to recognize its nodes from an earlier run.
    record Owner(String setId, String password) {}

    private final LocalOptions options;

    LocalPorts(LocalOptions options) {
        this.options = options;
    }

    /// Validates the ports in the command-line options.
    ///
    /// @throws LocalRunException if a port is out of range or assigned twice
    void check() throws LocalRunException {
        int lastNode = options.nodePort(Bounds.MAX_REPLICAS - 1);
        int lastProbe = options.adminPort(Bounds.MAX_REPLICAS - 1);
        between("--port", options.masterPort(), LAST_PORT);
        between("--replica-port", options.replicaPort(), LAST_PORT);
        between("--node-port", options.firstNodePort(), LAST_PORT - (lastProbe - options.firstNodePort()));
        if (options.masterPort() == options.replicaPort()) {
            throw new LocalRunException("--port and --replica-port are both " + options.masterPort());
        }
        List<Integer> fronts = new ArrayList<>(List.of(options.masterPort(), options.replicaPort()));
        int page = options.pagePort().orElse(0);
        if (page != 0) {
            between("--page-port", page, LAST_PORT);
            fronts.add(page);
        }
        for (int front : fronts) {
            if (front >= options.sentinelPort(0) && front <= options.sentinelPort(Bounds.MAX_REPLICAS - 1)) {
                throw new LocalRunException(
                        "--node-port " + options.firstNodePort() + ": " + front + " is a node's Sentinel port");
            }
            if (front >= options.nodeMasterPort(0) && front <= options.nodeMasterPort(Bounds.MAX_REPLICAS - 1)) {
                throw new LocalRunException(
                        "--node-port " + options.firstNodePort() + ": " + front + " is a node's master port");
            }
            boolean isANodes = (front >= options.firstNodePort() && front <= lastNode)
                    || (front >= options.adminPort(0) && front <= lastProbe);
            if (isANodes) {
                throw new LocalRunException("--node-port " + options.firstNodePort() + ": nodes use "
                        + options.firstNodePort() + " to " + lastNode + " and " + options.adminPort(0) + " to "
                        + lastProbe + ", which conflicts with port " + front);
            }
        }
    }

    private static void between(String option, int port, int last) throws LocalRunException {
        if (port < 1 || port > last) {
            throw new LocalRunException(option + ": expected 1 to " + last + ", got " + port);
        }
    }

    /// Returns the options, moved up if necessary to the first range in which a set of any size has all its ports.
    ///
    /// @throws LocalRunException if the options are invalid, or no range is free
    LocalOptions firstFree(IntPredicate isInUse) throws LocalRunException {
        check();
        List<Integer> ports = new ArrayList<>(nodePorts(Bounds.MAX_REPLICAS));
        ports.addAll(List.of(options.masterPort(), options.replicaPort()));
        int shift = IntStream.iterate(0, each -> each + LocalOptions.SHARD_OFFSET)
                .takeWhile(each -> Collections.max(ports) + each <= LAST_PORT)
                .filter(each -> ports.stream().noneMatch(port -> isInUse.test(port + each)))
                .findFirst()
                .orElseThrow(() -> new LocalRunException(
                        "--find-ports: no range from " + options.masterPort() + " up is free; choose a lower --port"));
        return options.shiftedBy(shift);
    }

    /// Also tries the wildcard address, because macOS allows a bind to loopback beside a listener on all addresses.
    static boolean hasListener(int port) {
        try (Socket probe = new Socket()) {
            probe.setReuseAddress(true);
            probe.bind(new InetSocketAddress(port));
        } catch (IOException taken) {
            return true;
        }
        return isTaken(port);
    }

    /// Ensures that the nodes' ports are free, waiting for the nodes of a killed earlier run to exit.
    ///
    /// @param stopping cancels the wait
    /// @throws LocalRunException if the ports remain in use
    void awaitFree(int replicas, Owner owner, Display display, CountDownLatch stopping)
            throws LocalRunException, InterruptedException {
        long began = System.nanoTime();
        Holder holder = Holder.UNKNOWN;
        List<Integer> taken = taken(replicas);
        while (!taken.isEmpty()
                && System.nanoTime() - began < timeoutFor(holder).toNanos()) {
            if (holder == Holder.UNKNOWN) {
                holder = holder(taken, owner);
                if (holder == Holder.EARLIER_RUN) {
                    display.printLine("Waiting for the nodes of an earlier run to exit");
                }
            }
            if (stopping.await(POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
                return;
            }
            taken = taken(replicas);
        }
        if (!taken.isEmpty()) {
            throw new LocalRunException("ports for the nodes are in use: "
                    + String.join(", ", taken.stream().map(String::valueOf).toList())
                    + "; choose others with --port or --node-port");
        }
    }

    private static Duration timeoutFor(Holder holder) {
        return switch (holder) {
            case EARLIER_RUN -> EARLIER_RUN_TIMEOUT;
            case ANOTHER -> Duration.ZERO;
            case UNKNOWN -> UNKNOWN_HOLDER_TIMEOUT;
        };
    }

    private List<Integer> taken(int replicas) {
        return nodePorts(replicas).stream().filter(LocalPorts::isTaken).toList();
    }

    private List<Integer> nodePorts(int replicas) {
        List<Integer> ports = new ArrayList<>();
        for (int ordinal = 0; ordinal < replicas; ordinal++) {
            ports.addAll(List.of(
                    options.nodePort(ordinal),
                    options.nodeMasterPort(ordinal),
                    options.sentinelPort(ordinal),
                    options.adminPort(ordinal)));
        }
        return ports;
    }

    private static boolean isTaken(int port) {
        try (ServerSocket probe = new ServerSocket()) {
            probe.setReuseAddress(true);
            probe.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            return false;
        } catch (IOException taken) {
            return true;
        }
    }

    /// Finds out whether the ports in use belong to an earlier run or to another program. The ports are adjacent,
    /// so the first answer is assumed to apply to all of them.
    private Holder holder(List<Integer> taken, Owner owner) {
        return taken.stream()
                .filter(port -> port < options.nodeMasterPort(0))
                .map(port -> holder(port, owner))
                .filter(holder -> holder != Holder.UNKNOWN)
                .findFirst()
                .orElse(Holder.UNKNOWN);
    }

    private static Holder holder(int port, Owner owner) {
        try (NodeConnection connection =
                NodeConnection.open(LocalSet.HOST, port, Optional.of(owner.password()), STATUS_TIMEOUT)) {
            RespReply reply = connection.call(STATUS_TIMEOUT, List.of("REPLICASET", "STATUS"));
            boolean isLoading = reply instanceof RespReply.Failure(String error) && error.startsWith("LOADING");
            if (isLoading) {
                return Holder.UNKNOWN;
            }
            return StatusMap.of(reply).text("setId").equals(owner.setId()) ? Holder.EARLIER_RUN : Holder.ANOTHER;
        } catch (StatusMap.MissingField | ProtocolException anotherProgram) {
            return Holder.ANOTHER;
        } catch (IOException noAnswer) {
            return Holder.UNKNOWN;
        }
    }
}
