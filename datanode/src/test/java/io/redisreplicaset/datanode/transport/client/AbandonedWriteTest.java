package io.redisreplicaset.datanode.transport.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A write that waited must not replace a later one after its client has given up.
final class AbandonedWriteTest extends SessionsShortOfMemory {
    @ParameterizedTest
    @CsvSource({
        "true, 3, 1, false",
        "false, 1500000, 2, false",
        "true, 1500000, 2, false",
        "false, 100000, 30, false",
        "false, 12000000, 1, false",
        "false, 1500000, 20, false",
        "false, 1000, 20000, false",
        "false, 1500000, 3, true",
        "false, 1000, 3000, true"
    })
    void an_abandoned_pipeline_does_not_replace_a_later_write(
            boolean isProxied, int size, int writes, boolean isDiskFull) {
        disk.isFull = isDiskFull;
        SocketPeer impatient = connect().sendPages(size, writes);
        if (isProxied) {
            impatient.session.markProxied();
        }
        impatient.sendsFin = true;
        run();
        overtake();

        finish();

        assertAbandoned(impatient);
    }

    @Test
    void a_pipeline_that_is_abandoned_during_a_short_wait_does_not_replace_a_later_write() {
        SocketPeer impatient = connect().sendPages(1_500_000, 4);
        impatient.sendsFin = true;
        run(5);
        overtake();

        finish();

        assertAbandoned(impatient);
    }

    @Test
    void a_pipeline_that_waited_for_a_pause_and_then_for_a_full_sync_does_not_replace_a_later_write() {
        finish();
        node.core.writePath().backPressure().limitLarge(0);
        other.send("CLIENT PAUSE 100 WRITE");
        SocketPeer impatient = connect().sendPages(500_000, 30);
        impatient.sendsFin = true;
        run();
        overtake();

        node.core.writePath().backPressure().limitLarge(Long.MAX_VALUE);
        run();

        assertAbandoned(impatient);
    }

    @Test
    void the_rest_of_an_abandoned_pipeline_does_not_replace_a_write_that_waited_with_it() {
        SocketPeer impatient = connect().sendPages(1000, 20_000);
        impatient.sendsFin = true;
        run();
        other.send("SET page new");

        finish();

        assertThat(other.received()).isEqualTo("+OK");
        assertThat(other.send("GETRANGE page 0 2")).contains("new");
        assertThat(impatient.received()).startsWith("+OK").contains("-ERR this write and later commands did not run");
    }

    @ParameterizedTest
    @CsvSource({"1500000, 2, false", "1500000, 30, false", "10000, 4500, true"})
    void an_overtaken_pipeline_runs_whole_if_its_client_stays(int size, int writes, boolean isDiskFull) {
        disk.isFull = isDiskFull;
        SocketPeer patient = connect().sendPages(size, writes);
        run();
        overtake();

        finish();
        run(100);

        assertThat(patient.received()).isEqualTo("+OK\r\n".repeat(writes));
        assertThat(patient.channel.isOpen()).isTrue();
    }

    @Test
    void repeated_close_checks_take_bounded_disk_space_during_a_full_sync() {
        finish();
        SocketPeer loader = connect().sendPages(500_000, 200);
        for (int round = 0; round < 8; round++) {
            node.core.writePath().backPressure().limitLarge(0);
            run();
            assertThat(other.send("SET small v")).isEqualTo("+OK");
            long offset = node.core.writePath().stream().offset();
            node.core.writePath().backPressure().limitLarge(offset + MIB);
            run();
            assertThat(disk.liveBytes).isLessThan(66L * MIB);
        }

        node.core.writePath().backPressure().limitLarge(Long.MAX_VALUE);
        run(200);

        assertThat(loader.received()).isEqualTo("+OK\r\n".repeat(200));
    }

    @Test
    void the_rest_of_an_abandoned_pipeline_does_not_replace_a_write_that_waited_with_it_for_a_replica() {
        finish();
        node.core.writePath().backPressure().limit(0, false);
        SocketPeer impatient = connect().sendPages(1000, 5000);
        impatient.sendsFin = true;
        run();
        other.send("SET page new");

        node.core.writePath().backPressure().limit(Long.MAX_VALUE, false);
        run();

        assertThat(other.received()).isEqualTo("+OK");
        assertThat(other.send("GETRANGE page 0 2")).contains("new");
        assertThat(impatient.received()).startsWith("+OK\r\n-ERR this write and later commands did not run");
    }

    @Test
    void a_write_that_is_abandoned_behind_a_large_reply_that_awaits_a_quorum_does_not_replace_a_later_write() {
        finish();
        other.send("SET large " + "v".repeat(2 * MIB));
        node.core.writePath().replyGate().on(true);
        SocketPeer impatient = connect().send("INCR", "n").send("GET", "large");
        run();
        impatient.send("SET", "page", "old").sendsFin = true;
        run();
        other.send("SET page new");

        node.core.writePath().replyGate().on(false);
        run();

        assertThat(other.received()).isEqualTo("+OK");
        assertThat(other.send("GET page")).contains("new");
    }

    @Test
    void a_stall_of_the_main_thread_does_not_end_a_close_check() {
        SocketPeer impatient = connect().sendPages(1_500_000, 20);
        impatient.sendsFin = true;
        run();
        overtake();
        node.advanceTime(1000);
        node.advanceTime(1000);

        finish();

        assertAbandoned(impatient);
    }

    @Test
    void a_close_check_ends_although_its_client_keeps_sending() {
        SocketPeer steady = connect().sendPages(1_500_000, 1);
        run(5);
        overtake();
        memory.endSnapshot();
        node.core.memoryLimits().use().process(() -> 0);

        for (int i = 0; i < 230; i++) {
            steady.sendPages(20_000, 1);
            run(1);
        }

        assertThat(steady.received()).startsWith("+OK");
    }

    @Test
    void close_checks_without_disk_space_take_memory_one_at_a_time() {
        disk.isFull = true;
        List<SocketPeer> loaders = List.of(connect(), connect(), connect());
        loaders.forEach(loader -> loader.sendPages(500_000, 70));
        run();
        overtake();
        memory.endSnapshot();
        node.core.memoryLimits().use().process(() -> 0);

        for (int i = 0; i < 300; i++) {
            loaders.forEach(SocketPeer::transmit);
            assertThat(node.sessions.clients().queryBufferBudget().takenBytes()).isLessThan(40L * MIB);
            node.advanceTime(10);
        }

        assertThat(loaders).extracting(SocketPeer::received).containsOnly("+OK\r\n".repeat(70));
    }

    @Test
    void a_wait_that_has_ended_does_not_count_against_a_later_write() {
        SocketPeer client = connect().sendPages(1_500_000, 1);
        run(5);
        finish();
        assertThat(other.send("SET page new")).isEqualTo("+OK");

        client.send("SET", "k", "v").transmit();

        assertThat(client.received()).isEqualTo("+OK\r\n+OK\r\n");
    }

    @Test
    void a_client_that_closes_while_its_backlog_runs_does_not_replace_a_later_write() {
        SocketPeer impatient = connect().sendPages(500_000, 90);
        run();
        overtake();
        memory.endSnapshot();
        node.core.memoryLimits().use().process(() -> 0);
        run(25);
        assertThat(impatient.received()).startsWith("+OK");

        impatient.sendsFin = true;
        run(5);
        assertThat(other.send("SET page new")).isEqualTo("+OK");
        run(100);

        assertThat(other.send("GETRANGE page 0 2")).contains("new");
    }

    private void overtake() {
        node.core.memoryLimits().writeThrottle().ignoreSnapshot();
        assertThat(other.send("SET page new")).isEqualTo("+OK");
    }

    private void assertAbandoned(SocketPeer impatient) {
        assertThat(other.send("GETRANGE page 0 2")).contains("new");
        assertThat(impatient.received()).startsWith("-ERR this write and later commands did not run");
        assertThat(other.send("INFO stats")).contains("abandoned_writes:1");
        assertThat(node.logged).anyMatch(line -> line.contains("did not run"));
    }
}
