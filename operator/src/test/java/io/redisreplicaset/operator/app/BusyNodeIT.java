package io.redisreplicaset.operator.app;

import static io.redisreplicaset.operator.app.OperatedSet.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redisreplicaset.operator.ApiServer;
import io.redisreplicaset.operator.api.DataNodeStatus;
import io.redisreplicaset.operator.api.Durability;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// Tests a real data node that is permanently stuck in a command, with a real API server.
final class BusyNodeIT {
    @RegisterExtension
    static final ApiServer SERVER = new ApiServer();

    @Test
    void a_stuck_master_is_reported_replaced_and_restarted(@TempDir Path directory) throws IOException {
        try (OperatedNamespace here = OperatedNamespace.open(SERVER.client(), "busy-master", directory)) {
            OperatedSet set = here.set();
            set.create("{replicas: 3, durability: Quorum, failover: {busyTimeoutMillis: 3000}}");
            set.awaitRunning();
            String stuck = set.master();
            assertThat(here.call(stuck, "SET", "before", "kept")).isEqualTo("OK");

            here.callInBackground(stuck, "DEBUG", "SLEEP", "3600");

            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(set.status().nodes())
                            .filteredOn(DataNodeStatus::busy)
                            .extracting(DataNodeStatus::name)
                            .contains(stuck));
            await().atMost(TIMEOUT).untilAsserted(() -> {
                assertThat(set.reasons()).contains("NodeBusy", "BusyNodeRestarted");
                assertThat(here.eventMessages("FailoverStarted"))
                        .contains(stuck + " is busy with a command, for longer than the busy timeout of 3000 ms");
            });
            set.awaitRunning();
            assertThat(set.master()).isNotEqualTo(stuck);
            assertThat(set.status().durability()).isEqualTo(Durability.QUORUM);
            assertThat(here.call(stuck, "GET", "before")).isEqualTo("kept");
        }
    }

    @Test
    void a_failover_discards_a_script_that_runs_out_of_memory_after_writing(@TempDir Path directory)
            throws IOException {
        try (OperatedNamespace here = OperatedNamespace.open(SERVER.client(), "broken-script", directory)) {
            OperatedSet set = here.set();
            set.create("{replicas: 3, durability: Quorum}");
            set.awaitRunning();
            String first = set.master();
            assertThat(here.call(first, "SET", "jobs", "kept")).isEqualTo("OK");

            // The reply of MGET is above 2 GiB, which fits on no machine.
            here.callInBackground(first, "EVAL", """
 redis.call('DEL', 'jobs')
 redis.call('SETRANGE', 'large', 4000000, 'x')
 local keys = {}
 for i = 1, 600 do keys[i] = 'large' end
 return redis.call('MGET', unpack(keys))""", "0");

            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(here.eventMessages("FailoverStarted"))
                            .contains(first
                                    + " needs a failover to discard a script or transaction that ran out of memory"));
            await().atMost(TIMEOUT).ignoreExceptions().untilAsserted(() -> {
                assertThat(set.master()).isNotEqualTo(first);
                assertThat(here.call(first, "GET", "jobs")).isEqualTo("kept");
            });
            set.awaitRunning();
            assertThat(here.call(set.master(), "GET", "jobs")).isEqualTo("kept");
            assertThat(here.call(first, "INFO", "stats")).contains("oom_rolled_back_requests:1");
            assertThat(set.reasons()).doesNotContain("DataLost", "BusyNodeRestarted");
        }
    }
}
