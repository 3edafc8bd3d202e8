package io.redisreplicaset.datanode.engine.clients;

import io.redisreplicaset.datanode.command.client.BlockReason;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.ClientRegistry;
import io.redisreplicaset.datanode.command.client.HoldReason;
import io.redisreplicaset.datanode.command.cluster.ClusterState;
import io.redisreplicaset.datanode.engine.dispatch.HoldRules;
import io.redisreplicaset.datanode.resp.Request;
import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// Clients whose request waits for a [HoldReason]. Each queue is released in arrival order.
final class HeldRequests {
    private final HoldRules rules;
    private final ClientRegistry clients;
    private final ClusterState cluster;
    private final BiConsumer<Client, Request> retry;
    private final Set<Client> together = new LinkedHashSet<>();
    private final Set<Client> forCluster = new LinkedHashSet<>();
    private final Set<Client> individual = new LinkedHashSet<>();

    /// One client of `together` for each reason. While these stay held for it, the others need no check.
    private final Map<HoldReason, Client> samples = new EnumMap<>(HoldReason.class);

    private long clusterVersion;

    HeldRequests(HoldRules rules, ClientRegistry clients, ClusterState cluster, BiConsumer<Client, Request> retry) {
        this.rules = rules;
        this.clients = clients;
        this.cluster = cluster;
        this.retry = retry;
    }

    void add(Client client, HoldReason reason) {
        queueFor(reason).add(client);
        if (reason.release() == HoldReason.Release.TOGETHER) {
            samples.putIfAbsent(reason, client);
        }
    }

    private Set<Client> queueFor(HoldReason reason) {
        return switch (reason.release()) {
            case TOGETHER -> together;
            case ON_CLUSTER_CHANGE -> forCluster;
            case INDIVIDUALLY, AT_END_OF_ITERATION -> individual;
        };
    }

    void remove(Client client) {
        together.remove(client);
        forCluster.remove(client);
        individual.remove(client);
    }

    /// Whether [#release(long)] has work to do.
    boolean isDue() {
        return clusterVersion != cluster.version()
                || hasSampleChanged()
                || (!individual.isEmpty()
                        && individual.stream()
                                .anyMatch(client -> !client.isClosing() && reasonNow(client) != client.holdReason()));
    }

    private boolean hasSampleChanged() {
        return !samples.isEmpty()
                && samples.entrySet().stream().anyMatch(sample -> reasonNow(sample.getValue()) != sample.getKey());
    }

    /// Retries the requests that no reason holds any longer.
    void release(long nowNanos) {
        if (hasSampleChanged()) {
            samples.clear();
            release(together);
        }
        cluster.expireWait(nowNanos);
        if (clusterVersion != cluster.version()) {
            clusterVersion = cluster.version();
            release(forCluster);
        }
        release(individual);
    }

    private void release(Collection<Client> clients) {
        if (!clients.isEmpty()) {
            // Iterate over a copy: a resumed request may block its client again, or disconnect others.
            List.copyOf(clients).forEach(this::recheck);
        }
    }

    /// Retries the requests that wait for the running script; most get `-BUSY`.
    void releaseDuringScript() {
        release(individual.stream().filter(Client::waitsForEndOfIteration).toList());
    }

    private void recheck(Client client) {
        if (client.isClosing() || !(client.blockReason() instanceof BlockReason.Postponed held)) {
            return;
        }
        HoldReason reason = reasonNow(client);
        if (reason == null) {
            retry.accept(client, held.request());
            return;
        }
        if (reason.release() != held.reason().release()) {
            remove(client);
        }
        if (reason != held.reason()) {
            clients.held(client, reason);
            client.block(held.withReason(reason));
            client.connection().resume();
        }
        add(client, reason);
    }

    /// Why the client must keep waiting; null if it is to be retried, or has left.
    private @Nullable HoldReason reasonNow(Client client) {
        if (!(client.blockReason() instanceof BlockReason.Postponed held)) {
            return null;
        }
        return switch (held.reason().release()) {
            case TOGETHER, INDIVIDUALLY -> rules.recheck(client, held);
            case ON_CLUSTER_CHANGE, AT_END_OF_ITERATION -> null;
        };
    }
}
