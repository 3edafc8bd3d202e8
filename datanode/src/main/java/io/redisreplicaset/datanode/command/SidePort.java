package io.redisreplicaset.datanode.command;

/// A port whose clients have other commands and other channels than the rest of the node, and never see its data.
public record SidePort(CommandTable commands, PubSub pubSub) {}
