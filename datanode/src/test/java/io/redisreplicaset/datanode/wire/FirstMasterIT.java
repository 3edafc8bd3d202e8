package io.redisreplicaset.datanode.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests bootstrapping a set: the first master, its replicas, and a change of master.
@Tag("smoke")
final class FirstMasterIT {
    @TempDir
    Path directory = Path.of("");

    @Test
    void after_the_first_election_of_three_new_nodes_writes_reach_both_replicas() throws IOException {
        try (MemberSet set = MemberSet.start(directory, 3)) {
            for (Member each : set.all()) {
                assertThat(each.status("role")).isEqualTo("joining");
                assertThat(each.status("empty")).isEqualTo("1");
                assertThat(each.status("intact")).isEqualTo("1");
            }
            set.elect(1, 0);
            set.awaitSynced(0);
            assertThat(set.node(0).status("role")).isEqualTo("master");
            set.node(0).await("writesOpen", "1");
            try (Wire client = set.node(0).client()) {
                assertThat(client.callText("SET", "key", "value")).isEqualTo("OK");
                assertThat(client.callText("WAIT", "2", "20000")).isEqualTo("2");
            }
            for (Member replica : List.of(set.node(1), set.node(2))) {
                replica.await("offset", set.node(0).status("offset"));
                assertThat(replica.status("historyEpoch")).isEqualTo("1");
                assertThat(replica.status("rootEpoch")).isEqualTo("1");
                try (Wire client = replica.client()) {
                    assertThat(client.callText("GET", "key")).isEqualTo("value");
                }
            }
        }
    }

    @Test
    void electing_another_master_needs_no_full_sync() throws IOException {
        try (MemberSet set = MemberSet.start(directory, 3)) {
            set.elect(1, 0);
            set.awaitSynced(0);
            try (Wire client = set.node(0).client()) {
                client.callText("SET", "before", "1");
                client.callText("WAIT", "2", "20000");
            }
            set.elect(2, 1);
            set.awaitSynced(1);
            try (Wire client = set.node(1).client()) {
                assertThat(client.callText("GET", "before")).isEqualTo("1");
                assertThat(client.callText("SET", "after", "2")).isEqualTo("OK");
                assertThat(client.callText("WAIT", "2", "20000")).isEqualTo("2");
                assertThat(client.callText("INFO", "stats")).contains("sync_full:0", "sync_partial_ok:2");
            }
        }
    }
}
