package io.redisreplicaset.datanode.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests where a replica stores an incoming full sync, and what happens to its old data meanwhile. If the old data uses
/// more than half of `maxmemory`, both do not fit in memory.
final class FullSyncStagingIT {

    @TempDir
    Path directory = Path.of("");

    /// Starts a master with 60 MB of values and a replica with a `maxmemory` of 80 MB.
    private MemberSet withFullReplica() throws IOException {
        MemberSet set = MemberSet.start(directory, 1, "--enable-debug-command", "yes");
        set.elect(1, 0);
        populate(set.node(0), 60_000, 1000);
        set.add(directory, "--maxmemory", "80mb");
        set.elect(2, 0);
        set.awaitSynced(0);
        set.node(1).await("intact", "1");
        return set;
    }

    /// Populates in batches, because a set member replicates each DEBUG POPULATE as one transaction.
    private static void populate(Member master, int keys, int valueBytes) {
        master.await("writesOpen", "1");
        try (Wire client = master.client()) {
            for (int count = 10_000; count <= keys; count += 10_000) {
                assertThat(client.callText("DEBUG", "POPULATE", "" + count, "key", "" + valueBytes))
                        .isEqualTo("OK");
            }
        }
    }

    /// Changes the replication ID and disconnects the replicas, so that no partial sync is possible.
    private static void forceFullSync(Member master) {
        try (Wire client = master.client()) {
            client.callText("DEBUG", "CHANGE-REPL-ID");
            client.callText("CLIENT", "KILL", "TYPE", "REPLICA");
            client.callText("SET", "later", "value");
        }
    }

    private static void awaitSame(MemberSet set) {
        set.node(1).await("synced", "1");
        try (Wire client = set.node(0).client()) {
            client.callText("SET", "last", "value");
            assertThat(client.callText("WAIT", "1", "30000")).isEqualTo("1");
        }
        assertThat(set.node(1).process().digest())
                .isEqualTo(set.node(0).process().digest());
    }

    @Test
    void a_crashed_replica_needs_memory_for_only_one_dataset_during_a_full_sync() throws IOException {
        try (MemberSet set = withFullReplica()) {
            try (Wire client = set.node(1).client()) {
                assertThat(client.callText("SAVE")).isEqualTo("OK");
            }
            set.node(1).process().killAtOnce();
            forceFullSync(set.node(0));
            set.node(1).startAgain();
            awaitSame(set);
        }
    }

    @Test
    void after_an_interrupted_full_sync_a_node_reports_that_it_is_empty() throws IOException {
        try (MemberSet set = MemberSet.start(directory, 2, "--key-load-delay", "1000")) {
            set.elect(1, 0, List.of(set.node(0)));
            populate(set.node(0), 100_000, 10);
            set.node(1).follow(1, set.node(0));
            set.node(1).await("loading", "1");
            set.node(1).await("empty", "0");

            set.node(0).process().killAtOnce();

            set.node(1).await("empty", "1");
            Status replica = set.node(1).status();
            assertThat(replica.text("historyEpoch")).isEqualTo("0");
            // The node must neither serve the empty data set nor save it over an existing snapshot.
            assertThat(replica.text("loading")).isEqualTo("1");
            try (Wire client = set.node(1).client()) {
                assertThat(client.callText("GET", "key:1")).startsWith("-LOADING");
                assertThat(client.callText("SAVE")).startsWith("-LOADING");
            }
            // The empty node can still be elected if no other node has more data.
            set.node(1).fence(2, MemberSet.COORDINATOR);
            set.node(1).promote(2, MemberSet.COORDINATOR, 1, List.of(set.node(1).nodeId()));
            try (Wire client = set.node(1).client()) {
                assertThat(client.callText("SET", "key", "value")).isEqualTo("OK");
            }
        }
    }

    @Test
    void fence_gets_a_loading_error_while_a_full_sync_loads_from_disk() throws IOException {
        try (MemberSet set = withFullReplica();
                Wire client = set.node(1).client()) {
            client.callText("CONFIG", "SET", "key-load-delay", "1000");
            forceFullSync(set.node(0));
            set.node(1).await("loading", "1");
            set.node(0).process().killAtOnce();

            assertThat(set.node(1).command("FENCE", MemberSet.SET_ID, "3", MemberSet.COORDINATOR))
                    .startsWith("-LOADING ");

            client.callText("CONFIG", "SET", "key-load-delay", "0");
            set.node(1).await("loading", "0");
            assertThat(set.node(1).fence(3, MemberSet.COORDINATOR).text("intact"))
                    .isEqualTo("1");
            assertThat(client.callText("EXISTS", "key:1", "key:59999")).isEqualTo("2");
        }
    }

    @Test
    void a_voting_replica_keeps_its_data_until_the_full_sync_is_on_disk() throws IOException {
        try (MemberSet set = withFullReplica()) {
            forceFullSync(set.node(0));
            awaitSame(set);
            set.node(1).process().awaitLog("saving the full sync to disk first");
            assertThat(set.node(1).status("intact")).isEqualTo("1");
        }
    }
}
