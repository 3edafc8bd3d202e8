package io.redisreplicaset.datanode.engine.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.replication.WiredLinks.Link;
import io.redisreplicaset.datanode.server.WiredNode;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A `Quorum` master of three voters, with a replica output buffer limit of 1 MiB, no disk backlog and a writer that
/// never pauses.
final class BackPressureTest {
    private static final int LIMIT_BYTES = 1 << 20;
    private static final String VALUE = "x".repeat(4096);
    private static final int STEP_MILLIS = 50;

    /// 8 MB a second, if nothing slows the writer.
    private static final int WRITES_PER_STEP = 100;

    private final WiredNode master;
    private final WiredNode third;
    private final WiredLinks links = new WiredLinks();
    private final Link toSecond;
    private final ClientUnderTest writer;
    private Link toThird;

    BackPressureTest(@TempDir Path directory) {
        master = WiredNode.member(
                directory, "cache-0", "client-output-buffer-limit replica 1mb 0 0", "repl-backlog-disk-size 0");
        WiredNode second = WiredNode.member(directory, "cache-1");
        third = WiredNode.member(directory, "cache-2");
        master.coordinatorCommand("FENCE set-1 1 me");
        master.coordinatorCommand("PROMOTE set-1 1 me 2 "
                + String.join(" ", master.status("nodeId"), second.status("nodeId"), third.status("nodeId")));
        toSecond = links.follow(second, master, 1);
        toThird = links.follow(third, master, 1);
        master.advance(10_000);
        links.carryAll();
        writer = master.client();
    }

    private static void stall(Link link, boolean isStalled) {
        link.atUpstream().connection.pendingBytes = isStalled ? 1 : 0;
    }

    /// Writes for one time step, delivering bytes only on these links. Returns the growth of the replication offset.
    private long step(Link... working) {
        long before = master.offset();
        for (int i = 0; i < WRITES_PER_STEP && !writer.client().isBlocked(); i++) {
            assertThat(writer.send("SET", "k", VALUE)).doesNotContain("-");
        }
        master.advance(STEP_MILLIS);
        for (Link link : working) {
            link.carry();
            link.carry();
        }
        return master.offset() - before;
    }

    /// Writes until the stalled third replica is dropped, and returns how long that took.
    private long millisUntilThirdIsDropped() {
        stall(toThird, true);
        long millis = 0;
        long idleMillis = 0;
        while (!toThird.atUpstream().isDisconnected()) {
            idleMillis = step(toSecond) > 0 ? 0 : idleMillis + STEP_MILLIS;
            assertThat(idleMillis).as("writes stopped for one replica").isLessThanOrEqualTo(300);
            millis += STEP_MILLIS;
        }
        return millis;
    }

    @Test
    void writes_are_throttled_instead_of_dropping_replicas_needed_for_the_quorum() {
        stall(toSecond, true);
        stall(toThird, true);
        long written = 0;
        for (int i = 0; i < 30; i++) {
            written += step();
        }
        assertThat(master.info("connected_slaves")).isEqualTo("2");
        assertThat(written).isLessThan(LIMIT_BYTES / 2);
        assertThat(master.ask("PING")).isEqualTo("+PONG");

        stall(toSecond, false);
        stall(toThird, false);
        links.carryAll();

        assertThat(writer.client().isBlocked()).isFalse();
        assertThat(writer.received()).startsWith("+OK").doesNotContain("-");
        assertThat(third.offset()).isEqualTo(master.offset());
    }

    @Test
    void throttled_writes_fail_unexecuted_with_noreplicas_after_the_quorum_timeout() {
        step();
        ClientUnderTest late = master.client();
        assertThat(late.send("SET late v")).isEmpty();

        master.advance(5200);
        assertThat(late.received()).startsWith("-NOREPLICAS Too many writes");
        links.carryAll();

        assertThat(late.send("EXISTS late")).isEqualTo(":0");
    }

    @Test
    void one_write_above_the_output_buffer_limit_disconnects_no_member() {
        stall(toSecond, true);
        stall(toThird, true);

        writer.send("SET", "large", "x".repeat(3 * LIMIT_BYTES));
        master.advance(1000);

        assertThat(master.info("connected_slaves")).isEqualTo("2");
    }

    @Test
    void a_large_write_does_not_time_out_while_a_replica_is_receiving_it() {
        receiveLargeWriteSlowly();

        stall(toSecond, false);
        links.carryAll();

        assertThat(writer.received()).isEqualTo("+OK");
    }

    @Test
    void a_large_write_times_out_and_is_counted_once_no_replica_is_receiving_it() {
        receiveLargeWriteSlowly();

        master.advance(5200);

        assertThat(writer.received()).startsWith("-NOQUORUM");
        assertThat(master.ask("INFO errorstats")).contains("errorstat_NOQUORUM:count=1");
    }

    /// Lets the second data node take longer than the quorum timeout for a part of a write.
    private void receiveLargeWriteSlowly() {
        master.ask("CONFIG", "SET", "client-output-buffer-limit", "replica 8mb 0 0");
        stall(toSecond, true);
        stall(toThird, true);
        writer.send("SET", "large", "x".repeat(3 * LIMIT_BYTES));
        for (int second = 0; second < 8; second++) {
            master.countAsSent(toSecond.atUpstream(), 100_000);
            master.advance(1000);
        }
    }

    @Test
    void one_replica_that_stalls_briefly_is_not_dropped() {
        stall(toThird, true);
        for (int i = 0; i < 2000 / STEP_MILLIS; i++) {
            step(toSecond);
        }
        stall(toThird, false);
        links.carryAll();

        assertThat(master.info("connected_slaves")).isEqualTo("2");
        assertThat(third.offset()).isEqualTo(master.offset());
        assertThat(step(toSecond, toThird)).isGreaterThan(LIMIT_BYTES / 8);
    }

    @Test
    void a_frozen_replica_is_dropped_within_about_four_seconds_and_writes_continue() {
        assertThat(millisUntilThirdIsDropped()).isBetween(2000L, 4500L);

        step(toSecond);
        assertThat(step(toSecond)).isGreaterThan(LIMIT_BYTES / 8);
    }

    @Test
    void a_stalled_external_replica_is_dropped_without_throttling_writers() {
        FakeReplica redis = FakeReplica.online(master, 7001);
        redis.client.connection.pendingBytes = 1;

        for (int i = 0; i < 6; i++) {
            assertThat(step(toSecond, toThird)).isGreaterThan(LIMIT_BYTES / 8);
        }
        master.advance(100);

        assertThat(redis.client.isDisconnected()).isTrue();
    }

    @Test
    void writes_are_throttled_so_that_a_slow_full_sync_succeeds_without_a_retry() {
        millisUntilThirdIsDropped();
        step(toSecond);
        step(toSecond);
        toThird.ofReplica().closes();
        third.advance(1100);
        toThird = links.open(third, master);
        // Three round trips: AUTH, REPLCONF and PSYNC.
        for (int i = 0; i < 3; i++) {
            toThird.carryRequests();
        }
        assertThat(master.info("connected_slaves")).isEqualTo("2");
        stall(toThird, true);

        for (int i = 0; i < 10_000 / STEP_MILLIS; i++) {
            step(toSecond);
        }
        stall(toThird, false);
        links.carryAll();

        assertThat(master.info("sync_full")).isEqualTo("3");
        assertThat(third.offset()).isEqualTo(master.offset());
    }

    @Test
    void a_script_write_is_replicated_without_waiting_for_the_next_timer_tick() {
        writer.send("EVAL", "return redis.call('INCR', 'n')", "0");

        master.engine.runIteration();

        assertThat(master.engine.scheduler.maySleepNanos()).isZero();
    }

    @Test
    void with_a_disk_backlog_a_stalled_replica_slows_no_writer_and_is_not_dropped() {
        assertThat(master.ask("CONFIG SET repl-backlog-disk-size 64mb")).isEqualTo("+OK");
        master.ask("CONFIG", "SET", "client-output-buffer-limit", "replica 4mb 0 0");
        master.advance(300);
        stall(toThird, true);
        for (int i = 0; i < 25; i++) {
            assertThat(step(toSecond)).isGreaterThan((long) WRITES_PER_STEP * VALUE.length());
        }
        stall(toThird, false);
        links.carryAll();

        assertThat(master.info("repl_throttled_ms")).isEqualTo("0");
        assertThat(third.offset()).isEqualTo(master.offset());
    }

    @Test
    void the_time_that_writers_waited_is_reported() {
        stall(toThird, true);
        for (int i = 0; i < 20; i++) {
            step(toSecond);
        }
        assertThat(master.info("repl_throttled")).isEqualTo("1");

        master.ask("CONFIG SET repl-throttle none");
        master.advance(2100);

        assertThat(master.info("repl_throttled")).isEqualTo("0");
        assertThat(Long.parseLong(master.info("repl_throttled_ms"))).isBetween(500L, 1000L);
    }

    @Test
    void a_full_sync_delays_a_large_write_but_not_small_ones() {
        master.ask("CONFIG SET repl-throttle all");
        FakeReplica loading = new FakeReplica(master, 7001);
        loading.sendAndReceive("PSYNC ? -1");
        long before = master.offset();

        master.client().send("SET", "large", "x".repeat(600_000));
        master.advance(100);
        writer.send("SET small v");
        links.carryAll();

        assertThat(writer.received()).isEqualTo("+OK");
        assertThat(master.offset() - before).isLessThan(1000);
        assertThat(master.info("repl_throttled")).isEqualTo("1");
        loading.acksAll();
        links.carryAll();
        assertThat(master.ask("STRLEN large")).isEqualTo(":600000");
    }

    @Test
    void a_full_sync_delays_a_large_publish_but_not_small_writes() {
        master.ask("CONFIG SET repl-throttle all");
        new FakeReplica(master, 7001).sendAndReceive("PSYNC ? -1");
        long before = master.offset();

        master.client().send("PUBLISH", "news", "x".repeat(600_000));
        master.advance(100);
        writer.send("SET small v");
        links.carryAll();

        assertThat(writer.received()).isEqualTo("+OK");
        assertThat(master.offset() - before).isLessThan(1000);
    }
}
