package io.redisreplicaset.datanode.engine;
import io.redisreplicaset.datanode.command.WatchTable;
import io.redisreplicaset.datanode.command.AccessControl;
import io.redisreplicaset.datanode.command.PubSub;
import io.redisreplicaset.datanode.command.Invalidations;
import io.redisreplicaset.datanode.command.KeyspaceEvents;
import io.redisreplicaset.datanode.command.ClientRegistry;

/// The connected clients, and the server-wide tables of their subscriptions, watched keys and ACL users.
public record ClientState(ClientRegistry clients, PubSub pubSub, KeyspaceEvents events, WatchTable watches, Invalidations invalidations, AccessControl access) {
}
