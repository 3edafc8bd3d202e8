package io.redisreplicaset.operator.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redisreplicaset.operator.ApiServer;
import io.redisreplicaset.operator.api.ConditionType;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// `kubectl rrs verify` at full size, with real data nodes. `-Dverify.keys` and `-Dverify.runs` scale it down.
@Tag("long")
@Timeout(value = 30, unit = TimeUnit.MINUTES)
final class VerifyIT {
    private static final int KEYS = Integer.getInteger("verify.keys", 10_000_000);
    private static final int RUNS = Integer.getInteger("verify.runs", 100);
    private static final int KEYS_PER_CALL = 10_000;

    private static final String FILL = "for i = ARGV[1], ARGV[2] do redis.call('SET', 'key:' .. i, i) end";

    /// Writes 200 kB of strings, and collections whose keys and fields expire within milliseconds.
    private static final String CHURN = """
            for i = 1, 200 do
              local n = math.random(1000000) + ARGV[1]
              redis.call('SET', 's' .. n, string.rep('v', 1000))
              redis.call('SET', 'e' .. n, n, 'PX', i)
              redis.call('HSETEX', 'h' .. i, 'PX', i, 'FIELDS', 1, n, n)
              redis.call('ZADD', 'z' .. n % 500, n, i)
              redis.call('XADD', 'x' .. i, 'MAXLEN', '~', 10, '*', 'n', n)
            end""";

    @RegisterExtension
    static final ApiServer SERVER = new ApiServer();

    @Test
    void one_changed_value_among_ten_million_keys_is_found(@TempDir Path disks) throws IOException {
        try (OperatedNamespace here = OperatedNamespace.open(SERVER.client(), "verify-large", disks)) {
            here.set().create("""
                    {replicas: 2, config: {save: "3600 1"}, persistence: {enabled: true, size: 4Gi},
                     resources: {limits: {memory: 2Gi}}}""");
            here.set().awaitRunning();
            String master = here.set().master();
            for (int from = 0; from < KEYS; from += KEYS_PER_CALL) {
                String to = String.valueOf(Math.min(KEYS, from + KEYS_PER_CALL));
                here.call(master, "EVAL", FILL, "0", String.valueOf(from + 1), to);
            }
            assertThat(here.call(master, "DBSIZE")).isEqualTo(String.valueOf(KEYS));

            new VerifyChecks(here, disks).findOneChangedValue();
        }
    }

    @Test
    void a_mismatched_master_and_its_copy_are_repaired_while_a_restart_is_halted(@TempDir Path disks)
            throws IOException {
        try (OperatedNamespace here = OperatedNamespace.open(SERVER.client(), "verify-master", disks)) {
            here.set().create("{replicas: 3, config: {save: '3600 1'}, persistence: {enabled: true, size: 1Gi}}");
            here.set().awaitRunning();

            new VerifyChecks(here, disks).repairMismatchedMasterDuringRestart();
        }
    }

    @Test
    void no_mismatch_is_reported_under_writes_expiry_and_eviction(@TempDir Path disks) throws Exception {
        try (OperatedNamespace here = OperatedNamespace.open(SERVER.client(), "verify-load", disks);
                ExecutorService writer = Executors.newSingleThreadExecutor()) {
            here.set().create("{config: {maxmemory: 16mb, maxmemory-policy: allkeys-lru}}");
            here.set().awaitRunning();
            String master = here.set().master();
            VerifyChecks checks = new VerifyChecks(here, disks);
            AtomicBoolean isOver = new AtomicBoolean();
            Future<Integer> calls = writer.submit(() -> {
                int count = 0;
                while (!isOver.get()) {
                    here.call(master, "EVAL", CHURN, "0", String.valueOf(count++));
                }
                return count;
            });
            try {
                await().atMost(Duration.ofMinutes(2))
                        .untilAsserted(() -> assertThat(here.call(master, "INFO", "stats"))
                                .containsPattern("evicted_keys:[1-9]")
                                .containsPattern("expired_keys:[1-9]"));
                for (int run = 0; run < RUNS; run++) {
                    checks.assertEqual();
                }
            } finally {
                isOver.set(true);
            }
            assertThat(calls.get()).isPositive();
        }
    }

    @Test
    void a_schedule_verifies_the_set_without_a_request(@TempDir Path disks) throws IOException {
        try (OperatedNamespace here = OperatedNamespace.open(SERVER.client(), "verify-schedule", disks)) {
            here.set().create("{replicas: 2, verification: {schedule: '* * * * *'}}");

            await().atMost(Duration.ofMinutes(4))
                    .until(() -> here.set().reasons().contains("DataVerified"));

            assertThat(here.set().status().condition(ConditionType.DATA_MISMATCH))
                    .hasValueSatisfying(
                            condition -> assertThat(condition.holds()).isFalse());
        }
    }
}
