package io.redisreplicaset.operator.local;

import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisShardedSet;
import io.redisreplicaset.operator.topology.model.Action;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/// A display that records its output instead of printing it.
final class RecordingDisplay implements Display {
    final List<String> printed = new CopyOnWriteArrayList<>();

    @Override
    public void printBanner(List<String> lines) {
        printed.addAll(lines);
    }

    @Override
    public void event(Action.Emit event) {
        printed.add(event.message());
    }

    @Override
    public void show(RedisReplicaSet set, List<String> nodeLines) {
        printed.addAll(nodeLines);
    }

    @Override
    public void show(RedisShardedSet set, List<String> shardLines) {
        printed.addAll(shardLines);
    }

    @Override
    public void printLine(String line) {
        printed.add(line);
    }

    @Override
    public void end() {
        printed.add("ended");
    }

    @Override
    public boolean isBroken() {
        return false;
    }
}
