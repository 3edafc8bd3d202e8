package io.redisreplicaset.datanode.wire;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.script.ScriptEngine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/// `notify-keyspace-events` and scripts reach the members of a set on every path that data takes.
final class RuntimeStateIT {
    /// Not valid UTF-8, and longer than the part of a snapshot that a member reads before it chooses how to load.
    private static final byte[] LOADED = ("return #'\377\376' --" + noise(100_000)).getBytes(ISO_8859_1);

    private static final String EVALUATED = "return redis.call('INCR', 'runs')";

    @TempDir
    private Path directory;

    private static String noise(int length) {
        return new Random(1)
                .ints(length, '!', '~')
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }

    private static void change(Member master, String events) {
        try (Jedis client = master.process().client()) {
            client.configSet("notify-keyspace-events", events);
            client.scriptLoad(LOADED);
            client.eval(EVALUATED);
        }
    }

    private static void assertHasState(Member member, String events) {
        try (Jedis client = member.process().client()) {
            assertThat(client.configGet("notify-keyspace-events").values())
                    .as(member.name())
                    .containsExactly(events);
            assertThat(client.scriptExists(
                            ScriptEngine.digest(LOADED), ScriptEngine.digest(EVALUATED.getBytes(ISO_8859_1))))
                    .as(member.name())
                    .containsExactly(true, true);
        }
    }

    @Test
    void scripts_and_keyspace_event_settings_survive_full_sync_failover_and_restart() throws IOException {
        try (MemberSet set = MemberSet.start(directory, 3, "--replicaset-isolation", "keep-writing")) {
            Member first = set.node(0);
            Member relay = set.node(1);
            Member leaf = set.node(2);
            set.elect(1, 0, List.of());
            change(first, "Kg");
            relay.follow(1, first);
            relay.await("synced", "1");
            leaf.follow(1, relay);
            leaf.await("synced", "1");
            assertHasState(leaf, "gK");

            change(first, "Egx");
            leaf.process().awaitSyncedWith(first.process());
            List<String> voters = set.voters();
            first.process().killAtOnce();
            relay.fence(2, MemberSet.COORDINATOR);
            leaf.fence(2, MemberSet.COORDINATOR);
            leaf.promote(2, MemberSet.COORDINATOR, 2, voters);
            try (Wire listener = leaf.client();
                    Wire client = leaf.client()) {
                listener.call("SUBSCRIBE", "__keyevent@0__:expired");
                assertThat(client.callText("EVALSHA", ScriptEngine.digest(LOADED), "0"))
                        .isEqualTo("2");
                client.call("SET", "session", "1", "PX", "1");
                assertThat(listener.readText()).contains("session");
            }

            relay.process().shutDown();
            relay.startAgain();
            assertHasState(relay, "gxE");
        }
    }

    @Test
    void scripts_and_keyspace_event_settings_persist_in_the_aof_and_do_not_break_a_redis_replica() throws IOException {
        try (MemberSet set = MemberSet.start(directory, 2, "--replicaset-durability", "quorum-fsync");
                Server redis = Program.REDIS.start(directory, "redis", "--propagation-error-behavior", "panic")) {
            Member master = set.node(0);
            set.elect(1, 0);
            set.awaitSynced(0);
            redis.follow(master.process());
            redis.awaitSyncedWith(master.process());

            change(master, "Egx");
            redis.awaitSyncedWith(master.process());
            assertThat(redis.info("unexpected_error_replies")).isEqualTo("0");
            try (Jedis client = redis.client()) {
                assertThat(client.get("runs")).isEqualTo("1");
                client.replicaofNoOne();
                client.set("diverged", "1");
            }
            redis.follow(master.process());
            redis.awaitSyncedWith(master.process());
            assertThat(redis.info("db0")).startsWith("keys=1,");

            set.all().forEach(member -> member.process().killAtOnce());
            for (Member member : set.all()) {
                member.startAgain();
                assertHasState(member, "gxE");
            }
        }
    }

    /// The recording has the state as aux fields in its RDB base, and as records in its incremental file.
    @Test
    void a_checked_in_aof_fixture_restores_cached_scripts_and_notify_keyspace_events() throws IOException {
        Path target = Files.createDirectories(directory.resolve("kv-0/appendonlydir"));
        try (Stream<Path> files = Files.list(Path.of("src/test/resources/runtime-state"))) {
            for (Path file : files.toList()) {
                Files.copy(file, target.resolve(file.getFileName()));
            }
        }
        try (MemberSet set = MemberSet.start(directory, 1, "--appendonly", "yes");
                Jedis client = set.node(0).process().client()) {
            assertThat(client.configGet("notify-keyspace-events").values()).containsExactly("gxE");
            for (String script : List.of("return 'base'", EVALUATED, "return 'incremental'")) {
                assertThat(client.scriptExists(ScriptEngine.digest(script.getBytes(ISO_8859_1))))
                        .as(script)
                        .isTrue();
            }
            assertThat(set.node(0).process().info("db0")).startsWith("keys=1,");
        }
    }
}
