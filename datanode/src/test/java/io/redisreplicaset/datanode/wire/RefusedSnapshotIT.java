package io.redisreplicaset.datanode.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.Jedis;

/// A Redis master uses a database index beyond the replica's `databases`. The replica must reject the snapshot, log the
/// cause and keep its data.
final class RefusedSnapshotIT {
    @TempDir
    Path directory = Path.of("");

    @ParameterizedTest(name = "repl-diskless-sync {0}, repl-diskless-load {1}")
    @CsvSource({"yes,disabled", "no,disabled", "yes,swapdb", "no,swapdb", "yes,on-empty-db"})
    void a_snapshot_with_an_out_of_range_database_is_rejected_and_the_old_data_is_kept(String diskless, String load)
            throws IOException {
        try (Server redis = Program.REDIS.start(directory, "redis", "--repl-diskless-sync", diskless);
                Server node = Program.NODE.start(directory, "node", "--databases", "9", "--repl-diskless-load", load);
                Jedis toRedis = redis.client();
                Jedis client = node.client()) {
            Traffic.random().run(redis, 300);
            toRedis.select(9);
            toRedis.rpush("shopping", "milk", "bread");
            client.set("mine", "value");
            node.follow(redis);
            node.awaitLog("Internal error in RDB from MASTER");
            String line = node.log()
                    .lines()
                    .filter(each -> each.contains("Internal error in RDB from MASTER"))
                    .findFirst()
                    .orElseThrow();
            assertThat(line).contains("expected a database from 0 to 8 (`databases`), got database 9");
            // The error is logged just before loading ends. The first reply after -LOADING must be the old data.
            assertThat(Awaitility.await()
                            .atMost(Server.TIMEOUT)
                            .ignoreExceptionsMatching(
                                    busy -> String.valueOf(busy.getMessage()).startsWith("LOADING "))
                            .until(() -> Optional.ofNullable(client.get("mine")), _ -> true))
                    .contains("value");
            // The full sync succeeds once database 9 is empty.
            toRedis.del("shopping");
            node.awaitSyncedWith(redis);
            assertThat(node.digest()).isEqualTo(redis.digest());
            // The same write in the replication stream is logged as critical, because the replica cannot apply it.
            toRedis.rpush("shopping", "milk");
            node.awaitLog("== CRITICAL == This replica is sending an error to its master");
            Awaitility.await()
                    .atMost(Server.TIMEOUT)
                    .until(() -> node.info("unexpected_error_replies").equals("1"));
        }
    }
}
