package io.redisreplicaset.operator.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redisreplicaset.operator.api.RedisShardedSet;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// `kubectl rrs restore` on a sharded set.
final class ShardedRestoreCommandIT extends RestoreCommandFixture {
    @Test
    @Tag("long")
    void a_sharded_set_is_restored_as_keys_in_place_and_after_a_resharding() throws Exception {
        OperatedShardedSet sharded = new OperatedShardedSet(here, "cache");
        sharded.create("{shards: 2, spreadMasters: false, " + ARCHIVE + ", template: {replicas: 1, " + PATIENT + "}}");
        sharded.awaitRunning(2);
        awaitArchiving(sharded::status);
        for (String tag : List.of("bar", "foo")) {
            assertThat(sharded.call("EVAL", FILL, "1", tag)).isEqualTo("OK");
        }
        List<String> digests = digests(sharded);
        assertThat(kubectl.run("backup", "cache", "--name=good").code()).isZero();
        Instant filled = Instant.now();
        await().atMost(OperatedSet.TIMEOUT)
                .until(() -> archive(sharded.status()).end().orElseThrow().isAfter(filled));
        sharded.callShard("cache-s0", "FLUSHALL");
        sharded.callShard("cache-s1", "FLUSHALL");

        assertThat(succeed("--before-flush", "--keys=*")).contains("Restored 3018 keys");
        assertThat(digests(sharded)).isEqualTo(digests);

        sharded.call("SET", "later", "write");
        sharded.call("SET", "{foo}1", "changed");
        sharded.call("FUNCTION", "LOAD", "#!lua name=later\nredis.register_function('f', function() return 1 end)");
        List<String> before = digests(sharded);
        sharded.merge("spec: {template: {auth: {defaultUser: {rules: '~* +@all -restore'}}}}");
        awaitRestoreReply(sharded, "-NOPERM");
        assertThat(fail("--backup=good", "--in-place", "--yes", "--no-backup")).contains("NOPERM");
        assertThat(digests(sharded)).as("nothing is deleted first").isEqualTo(before);
        sharded.merge("spec: {template: {auth: null}}");
        awaitRestoreReply(sharded, "-MOVED|-ERR");

        sharded.callShard("cache-s1", "CONFIG", "SET", "maxmemory", "1");
        assertThat(fail("--backup=good", "--in-place", "--yes", "--no-backup"))
                .contains("in cache-s1, whose maxmemory is 1")
                .doesNotContain("a mix of");
        assertThat(digests(sharded)).as("nothing is deleted first").isEqualTo(before);
        String halfway = fail("--backup=good", "--in-place", "--yes", "--allow-evictions");
        assertThat(halfway).contains("OOM", "may have a mix of old and restored keys");
        sharded.callShard("cache-s1", "CONFIG", "SET", "maxmemory", "0");
        String printed = succeed("--backup=good", "--in-place", "--yes");
        assertThat(wayBack(printed)).isEqualTo(wayBack(halfway));
        assertThat(digests(sharded)).isEqualTo(digests);
        assertThat(sharded.call("FCALL", "f", "0")).contains("not found");
        succeed(wayBack(printed));
        assertThat(digests(sharded)).isEqualTo(before);
        assertThat(sharded.call("FCALL", "f", "0")).isEqualTo("1");

        sharded.merge("spec: {shards: 1, backup: {archive: null}}");
        sharded.awaitRunning(1);
        assertThat(succeed("--backup=good", "--keys={foo}1", "--replace")).contains("Restored 1 key");
        assertThat(sharded.call("GET", "{foo}1")).isEqualTo("1");
        assertThat(sharded.all(RedisShardedSet.class).list().getItems()).hasSize(1);
        assertThat(here.eventMessages("RequestRefused")).isEmpty();
        assertThat(succeed("--backup=good")).contains("cache-restored is ready", "with 3018 keys");
    }

    private static void awaitRestoreReply(OperatedShardedSet set, String pattern) {
        for (String shard : List.of("cache-s0", "cache-s1")) {
            await().atMost(OperatedShardedSet.TIMEOUT)
                    .untilAsserted(() -> assertThat(set.callShard(shard, "RESTORE", "absent", "0", "invalid"))
                            .containsPattern(pattern));
        }
    }

    private static List<String> digests(OperatedShardedSet set) throws Exception {
        return List.of(set.callShard("cache-s0", "DEBUG", "DIGEST"), set.callShard("cache-s1", "DEBUG", "DIGEST"));
    }
}
