package io.redisreplicaset.datanode.command;

import io.redisreplicaset.datanode.command.notify.PubSub;

/// An additional listening port, such as the Sentinel port, with its own command table and Pub/Sub channels. Its
/// clients cannot access the data set.
public record SidePort(CommandTable commands, PubSub pubSub) {}
