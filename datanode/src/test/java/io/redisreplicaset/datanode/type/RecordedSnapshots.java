package io.redisreplicaset.datanode.type;

import io.redisreplicaset.datanode.engine.EngineCore;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import io.redisreplicaset.datanode.engine.snapshot.InMemorySnapshotBlocks;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotLoad;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotLoads;
import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;

/// Loads the RDB files of other servers from the test resources.
public final class RecordedSnapshots {
    private RecordedSnapshots() {}

    public static void load(EngineUnderTest node, String resource) throws IOException {
        byte[] rdb;
        try (InputStream in = Objects.requireNonNull(RecordedSnapshots.class.getResourceAsStream(resource))) {
            rdb = in.readAllBytes();
        }
        EngineCore core = node.core;
        SnapshotLoad load = new SnapshotLoads(
                        core.env(), core.dataset(), core.memoryLimits().use(), core.clientState())
                .load(
                        SnapshotLoad.Mode.inPlace(rdb.length),
                        new InMemorySnapshotBlocks(rdb, rdb.length, 100),
                        new SnapshotLoad.Listener() {});
        while (load.runSlice() == SnapshotLoad.State.LOADING) {
            // All blocks are at hand.
        }
    }
}
