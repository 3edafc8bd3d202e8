package io.redisreplicaset.datanode.server.sentinel;

import io.redisreplicaset.datanode.command.SidePort;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.ClientRegistry;
import io.redisreplicaset.datanode.command.client.Connection;
import io.redisreplicaset.datanode.command.family.AllCommands;
import io.redisreplicaset.datanode.command.family.sentinel.SentinelCommands;
import io.redisreplicaset.datanode.command.notify.PubSub;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.member.Activity;
import io.redisreplicaset.datanode.engine.port.EventLoopTask;
import io.redisreplicaset.datanode.membership.MasterRoute;
import io.redisreplicaset.datanode.membership.MembershipStatus;
import io.redisreplicaset.datanode.membership.Role;
import io.redisreplicaset.datanode.sentinel.Address;
import io.redisreplicaset.datanode.sentinel.SentinelEffect;
import io.redisreplicaset.datanode.sentinel.SentinelEmulation;
import io.redisreplicaset.datanode.server.member.Membership;
import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.datanode.text.LosslessUtf8;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Set;

/// Lets a data node answer Sentinel clients on `replicaset-sentinel-port`. The port uses the node's ACL users and
/// limits. It has its own commands and Pub/Sub channels, so a client on the data port cannot publish a fake
/// `+switch-master`.
public final class SentinelPort implements EventLoopTask {
    /// The refresh interval of the emulated Sentinel state while clients are connected. It avoids a refresh in every
    /// event-loop iteration.
    private static final long REFRESH_NANOS = 10_000_000;

    /// A node learns its own IP address from incoming connections. This ranks those connections from least to most
    /// reliable.
    private enum AddressEvidence {
        NONE,
        /// The node learned its own IP address from a loopback connection. This is unreliable, because the
        /// connection may be a `kubectl port-forward`.
        OVER_LOOPBACK,
        OVER_NETWORK
    }

    private final Settings settings;
    private final ClientRegistry clientRegistry;
    private final Membership membership;
    private final int nodePort;
    private final String portSuffix;
    private final SentinelEmulation emulation;
    private final SidePort side;
    private final Set<Client> clients = new HashSet<>();
    private String ownHost = "127.0.0.1";
    private AddressEvidence ownHostEvidence = AddressEvidence.NONE;
    private long epoch;
    private long nextRefreshNanos;
    private boolean isRefreshPending;

    public SentinelPort(Settings settings, ClientRegistry clientRegistry, Membership membership) {
        this.settings = settings;
        this.clientRegistry = clientRegistry;
        this.membership = membership;
        int port = (int) settings.getLong(Directives.REPLICASET_SENTINEL_PORT);
        nodePort = (int) settings.getLong(Directives.PORT);
        portSuffix = ":" + port;
        String setName = settings.get(Directives.REPLICASET_NAME).replaceFirst("-\\d+$", "");
        emulation = new SentinelEmulation(new SentinelEmulation.Facts(
                setName, port - nodePort, settings.getLong(Directives.REPLICASET_DETECTION_MILLIS)));
        side = new SidePort(
                SentinelCommands.ofSet(AllCommands.table(), this::refresh),
                new PubSub(clientRegistry.queryBufferBudget()));
    }

    public SidePort sidePort() {
        return side;
    }

    @Override
    public void onClientConnected(Client client) {
        if (client.connection().localAddress().endsWith(portSuffix)) {
            if (ownHostEvidence == AddressEvidence.OVER_LOOPBACK) {
                // So far this node knows itself only by a loopback address. Try again to learn its real IP address from
                // the connections of other nodes.
                learnOwnHost();
            }
            // Refresh first, so that this client receives no events from before it connected.
            refresh();
            client.markOnSidePort();
            clients.add(client);
        }
    }

    @Override
    public void onClientDisconnected(Client client) {
        clients.remove(client);
        // This node learns its own IP address from the connections of the operator and other nodes. Save it before this
        // connection is gone. With a single node, no such connection may be open when a Sentinel client asks for the
        // address.
        if (addressEvidence(client).compareTo(ownHostEvidence) > 0) {
            takeOwnHost(client);
        }
    }

    /// Refreshes the emulated Sentinel state even when no client is connected. Otherwise this node could miss a
    /// newer election, because the peer that reports it may restart and stop reporting it.
    @Override
    public void tick(long nowNanos) {
        if (clients.isEmpty()) {
            refresh();
        }
    }

    @Override
    public void endOfIteration(long nowNanos) {
        isRefreshPending = !clients.isEmpty();
        if (isRefreshPending && nowNanos >= nextRefreshNanos) {
            isRefreshPending = false;
            nextRefreshNanos = nowNanos + REFRESH_NANOS;
            refresh();
        }
    }

    @Override
    public long nanosUntilNextRun(long nowNanos) {
        return isRefreshPending ? Math.max(0, nextRefreshNanos - nowNanos) : Long.MAX_VALUE;
    }

    private SentinelEmulation refresh() {
        membership.member().status().ifPresent(this::applyStatus);
        return emulation;
    }

    private void applyStatus(MembershipStatus status) {
        boolean isNewEpoch = status.epoch() != epoch;
        epoch = status.epoch();
        if (isNewEpoch || ownHostEvidence == AddressEvidence.NONE) {
            learnOwnHost();
        }
        boolean isCutOff =
                status.role() == Role.MASTER && membership.member().masterRoute() instanceof MasterRoute.Nowhere;
        int masterPort = (int) settings.getLong(Directives.REPLICASET_MASTER_PORT);
        boolean announces = masterPort != 0 && settings.isOn(Directives.REPLICASET_SENTINEL_ANNOUNCE_MASTER_PORT);
        emulation.announceMasterAt(announces ? masterPort - nodePort : 0);
        Activity activity = membership.member().activity();
        var self = new SentinelEmulation.Self(
                new Address(ownHost, nodePort), isCutOff, activity.busyMillis(), activity.stalledMillis());
        for (SentinelEffect.Announce each : emulation.update(status, self)) {
            side.pubSub().publish(Ascii.bytes(each.event()), LosslessUtf8.encode(each.payload()));
        }
        if (isNewEpoch && !emulation.namesMaster()) {
            // A new master has been elected, but this node does not know which. Send heartbeats to the other nodes now
            // to find out.
            membership.peers().heartbeatNow();
        }
    }

    /// Learns this node's own IP address, which is not configured. It is the address to which the operator and the
    /// other nodes have connected.
    private void learnOwnHost() {
        clientRegistry.all().stream()
                .filter(client -> addressEvidence(client) != AddressEvidence.NONE)
                .max(Comparator.comparing(this::addressEvidence))
                .filter(best -> addressEvidence(best).compareTo(ownHostEvidence) >= 0)
                .ifPresent(this::takeOwnHost);
    }

    private AddressEvidence addressEvidence(Client client) {
        Connection connection = client.connection();
        if (!client.isControl() || !connection.localAddress().endsWith(":" + nodePort)) {
            return AddressEvidence.NONE;
        }
        return connection.isLoopback() ? AddressEvidence.OVER_LOOPBACK : AddressEvidence.OVER_NETWORK;
    }

    private void takeOwnHost(Client client) {
        ownHost = client.connection().localAddress().replaceAll("^\\[|]?:\\d+$", "");
        ownHostEvidence = addressEvidence(client);
    }
}
