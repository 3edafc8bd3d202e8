package io.redisreplicaset.operator.coordinator;

import io.redisreplicaset.operator.RealNode;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.failover.FailoverStep;
import io.redisreplicaset.operator.resource.ViewFixture;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.SetIntent;
import io.redisreplicaset.operator.topology.model.SetRecord;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;

/// A runtime whose data nodes exist but have no address yet, so none can be polled.
public class FakeRuntime implements SetRuntime {
    final MemoryStore store = new MemoryStore();
    final List<String> emittedEvents = new CopyOnWriteArrayList<>();
    final List<String> done = new CopyOnWriteArrayList<>();
    final List<ClusterView> reports = new CopyOnWriteArrayList<>();
    private final Map<String, RuntimeNode> nodes = new ConcurrentSkipListMap<>();
    volatile SetIntent intent = ViewFixture.intent(3);

    @Override
    public String setId() {
        return "2f6c0f3e";
    }

    @Override
    public List<String> passwords() {
        return List.of(RealNode.SET_PASSWORD);
    }

    @Override
    public SetIntent intent() {
        return intent;
    }

    @Override
    public SetRecord record() {
        return store.record();
    }

    @Override
    public List<RuntimeNode> nodes() {
        return List.copyOf(nodes.values());
    }

    @Override
    public Optional<SetRecord> save(String expectedVersion, SetRecord record, FailoverStep step) {
        return store.save(expectedVersion, record);
    }

    @Override
    public void label(String node, NodeRole role) {
        done.add("label " + node + " " + role.word());
    }

    @Override
    public void create(String node, String revision) {
        done.add("create " + node + " " + revision);
        nodes.put(
                node,
                new RuntimeNode(
                        node,
                        Optional.empty(),
                        false,
                        false,
                        node + "-a",
                        revision,
                        Optional.empty(),
                        Optional.empty()));
    }

    @Override
    public void delete(String node, String why) {
        done.add("delete " + node);
        nodes.remove(node);
    }

    @Override
    public void emit(Action.Emit event) {
        emittedEvents.add(event.reason().word() + ": " + event.message());
    }

    @Override
    public void report(ClusterView view, FailoverStep step) {
        reports.add(view);
    }
}
