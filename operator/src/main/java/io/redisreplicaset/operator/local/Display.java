package io.redisreplicaset.operator.local;

import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisShardedSet;
import io.redisreplicaset.operator.topology.model.Action;
import java.util.List;

/// The console output of `rrs local`. Thread-safe.
interface Display {
    /// Prints the startup banner.
    void printBanner(List<String> lines);

    void event(Action.Emit event);

    /// Shows the current state of the replica set. Called often; prints only if something changed.
    void show(RedisReplicaSet set, List<String> nodeLines);

    /// The same for a sharded set.
    void show(RedisShardedSet set, List<String> shardLines);

    /// Prints a one-line message from `rrs local` itself.
    void printLine(String line);

    /// Stops redrawing the status table in the terminal, so that later output appears as plain lines. Called at
    /// shutdown.
    void end();

    /// Whether the output is a broken pipe, for example after `| head` exits.
    boolean isBroken();
}
