package io.redisreplicaset.datanode.engine.state;

import io.redisreplicaset.datanode.command.AccessControl;
import io.redisreplicaset.datanode.command.client.ClientRegistry;
import io.redisreplicaset.datanode.command.notify.Invalidations;
import io.redisreplicaset.datanode.command.notify.KeyspaceEvents;
import io.redisreplicaset.datanode.command.notify.PubSub;
import io.redisreplicaset.datanode.command.notify.WatchTable;

/// The connected clients, and the server-wide tables of their subscriptions, watched keys, ACL users and pauses.
public record ClientState(
        ClientRegistry clients,
        PubSub pubSub,
        KeyspaceEvents events,
        WatchTable watches,
        Invalidations invalidations,
        AccessControl access,
        PauseGate pause) {}
