package io.redisreplicaset.operator.app;

import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.SourceState;
import io.redisreplicaset.operator.desired.Annotations;
import io.redisreplicaset.operator.source.DesiredSource;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;

/// Collects the import's state at each removal of `replace-data`. A client approves again if it is `HoldsData`.
final class UsedApprovals implements ResourceEventHandler<RedisReplicaSet> {
    private final List<SourceState> states = new CopyOnWriteArrayList<>();

    List<SourceState> states() {
        return List.copyOf(states);
    }

    @Override
    public void onUpdate(RedisReplicaSet before, RedisReplicaSet after) {
        if (Annotations.get(before, DesiredSource.REPLACE_DATA).isPresent()
                && Annotations.get(after, DesiredSource.REPLACE_DATA).isEmpty()) {
            states.add(Objects.requireNonNull(after.getStatus().source()).state());
        }
    }

    @Override
    public void onAdd(RedisReplicaSet set) {}

    @Override
    public void onDelete(RedisReplicaSet set, boolean isFinalStateUnknown) {}
}
