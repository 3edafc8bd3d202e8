package io.redisreplicaset.datanode.engine.clients;

import io.redisreplicaset.datanode.command.ServerContext;
import io.redisreplicaset.datanode.command.client.BlockReason;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.KeyBytes;
import io.redisreplicaset.datanode.command.client.Subscriptions.Kind;
import io.redisreplicaset.datanode.command.cluster.ClusterState;
import io.redisreplicaset.datanode.command.notify.PubSub;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.slots.HashSlot;
import java.util.List;

/// Releases the clients that depend on a hash slot which this data node no longer serves. They would otherwise wait
/// for changes that now happen on another shard.
public final class LostSlotClients {
    private final ServerContext node;
    private final ClusterState cluster;
    private final BlockedClients blocked;

    public LostSlotClients(ServerContext node, BlockedClients blocked) {
        this.node = node;
        this.cluster = node.cluster();
        this.blocked = blocked;
    }

    /// Call between requests. Does nothing unless slots were lost.
    public void release() {
        if (cluster.takeRecheck()) {
            for (Client client : List.copyOf(node.clients().all())) {
                failWatches(client);
                redirectBlocked(client);
                for (KeyBytes channel : List.copyOf(client.subscriptions().shardChannels())) {
                    if (isLost(channel)) {
                        unsubscribe(client, channel);
                    }
                }
            }
        }
    }

    /// A slot is not lost while its handover is undecided, because its target would not serve the client yet.
    private boolean isLost(KeyBytes name) {
        int slot = HashSlot.of(name.bytes());
        return !cluster.serves(slot) && !cluster.waiting().contains(slot);
    }

    private void failWatches(Client client) {
        for (var watch : client.watched().keys()) {
            if (!cluster.serves(HashSlot.of(watch.key.bytes()))) {
                client.watched().touch();
                return;
            }
        }
    }

    private void redirectBlocked(Client client) {
        if (client.blockReason() instanceof BlockReason.ForKeys wait) {
            wait.keys().stream().filter(this::isLost).findFirst().ifPresent(key -> {
                boolean isReplica = node.replication().isReplica();
                ErrorReply redirect = cluster.redirect(client, HashSlot.of(key.bytes()), isReplica);
                node.stats().failedWith(redirect.text());
                blocked.answer(client, reply -> reply.error(redirect.text()));
            });
        }
    }

    private void unsubscribe(Client client, KeyBytes channel) {
        node.pubSub().unsubscribe(client, Kind.SHARD_CHANNEL, channel);
        RespWriter push = PubSub.confirmation(client, "sunsubscribe", Kind.SHARD_CHANNEL, channel);
        client.pushes().announce(push);
    }
}
