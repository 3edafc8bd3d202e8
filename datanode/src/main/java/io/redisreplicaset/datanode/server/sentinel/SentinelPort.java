package io.redisreplicaset.datanode.server.sentinel;
import io.redisreplicaset.datanode.text.LosslessUtf8;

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
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Set;

/// Serves the Sentinel emulation of a replica set member on `replicaset-sentinel-port`. Its clients share the node's
/// ACL users and limits, but have separate commands and Pub/Sub channels, so applications cannot publish
/// `+switch-master` to them.
public final class SentinelPort implements EventLoopTask {
    /// The refresh interval of the emulated Sentinel state while clients are connected. It avoids a refresh in every
    /// event-loop iteration.
    private static final long REFRESH_NANOS = 10_000_000;

    /// How reliably a connection's local address identifies this node's own address, from least to most reliable.
    private enum AddressEvidence {
        NONE,
        /// A loopback connection. Its address is unreliable: it may come from an administrator's port-forward,
        /// not from a peer.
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
                // This node knows only a loopback address for itself. A peer that has connected since may reveal a
                // better one.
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
        // Take this node's own IP address from the closing connection, which may be the only source: a single-node
        // replica set has no peers, and the operator may be disconnected when the first client asks.
        if (addressEvidence(client).compareTo(ownHostEvidence) > 0) {
            takeOwnHost(client);
        }
    }

    /// Refreshes the emulated Sentinel state even without clients, so that no higher epoch is missed: the peer that
    /// reports it may restart and stop doing so.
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
            // The new epoch already has a master. Poll the peers now to learn which one it is.
            membership.peers().heartbeatNow();
        }
    }

    /// Infers this node's address, which is not configured, from the incoming connections of the coordinator and peers.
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
