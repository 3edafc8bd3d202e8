package io.redisreplicaset.datanode.engine.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.engine.replication.WiredLinks.Link;
import io.redisreplicaset.datanode.server.WiredNode;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A member changes its role while its digest runs. The digest fails or covers the data at the master's record. It
/// cannot delay the change unnoticed, because its job makes no progress until the test releases it.
final class VerifyRoleChangeTest {
    private final WiredLinks links = new WiredLinks();
    private final WiredNode first;
    private final WiredNode second;
    private final Link link;

    VerifyRoleChangeTest(@TempDir Path ofFirst, @TempDir Path ofSecond) {
        first = WiredNode.member(ofFirst, "cache-0");
        second = WiredNode.member(ofSecond, "cache-1");
        first.promote(1);
        link = links.follow(second, first, 1);
        first.ask("MSET changed old deleted old");
        first.ask("RPUSH list a b");
        deliverStreamOf(first);
        first.advance(1000);
        second.advance(1000);
    }

    /// Lets time pass, because a master may defer sending a small batch.
    private void deliverStreamOf(WiredNode master) {
        links.carryAll();
        master.advance(100);
        links.carryAll();
    }

    /// The reply to RESULT without its last field, the current offset.
    private static String result(WiredNode node) {
        String reply = node.coordinatorCommand("VERIFY set-1 RESULT check");
        return reply.substring(0, reply.indexOf("\"offset\""));
    }

    /// Begins a verification, cuts the link, and returns the result of the member whose job is not held.
    private String beginAndHoldDigestOf(WiredNode held, WiredNode other) {
        held.snapshotExecutor.hangs = true;
        first.coordinatorCommand("VERIFY set-1 PREPARE check");
        second.coordinatorCommand("VERIFY set-1 PREPARE check");
        first.coordinatorCommand("VERIFY set-1 BEGIN check");
        deliverStreamOf(first);
        link.ofReplica().closes();
        assertThat(result(held)).contains("running");
        assertThat(result(other)).contains("done", "\"keys\", :3");
        return result(other);
    }

    private static String releaseDigestOf(WiredNode held) {
        held.snapshotExecutor.hangs = false;
        held.runUntilIdle();
        return result(held);
    }

    private void promoteSecondAndWrite() {
        second.promote(2);
        assertThat(second.ask("MSET changed new added new")).isEqualTo("+OK");
        assertThat(second.ask("DEL deleted")).isEqualTo(":1");
        assertThat(second.ask("LPOP list")).isEqualTo("\"a\"");
    }

    /// Gives the old master a write that the new one lacks, so that it needs a full sync.
    private void failOverWithLoss() {
        first.ask("SET lost value");
        promoteSecondAndWrite();
    }

    @Test
    void a_promoted_replica_takes_writes_at_once_and_completes_the_digest_of_the_old_data() {
        String expected = beginAndHoldDigestOf(second, first);

        promoteSecondAndWrite();

        assertThat(result(second)).contains("running");
        assertThat(releaseDigestOf(second)).isEqualTo(expected);
    }

    @Test
    void a_promoted_replica_cancels_its_digest_to_serve_a_full_sync() {
        beginAndHoldDigestOf(second, first);
        failOverWithLoss();

        first.coordinatorCommand("FOLLOW set-1 2 " + WiredLinks.ADDRESS);
        WiredLinks.carry(links.open(first, second));
        assertThat(result(second)).contains("failed", "full sync");

        assertThat(releaseDigestOf(second)).contains("failed");
        links.carryAll();
        assertThat(first.ask("GET changed")).isEqualTo("\"new\"");
    }

    @Test
    void a_demoted_master_that_resumes_the_stream_completes_the_digest_of_the_old_data() {
        String expected = beginAndHoldDigestOf(first, second);
        promoteSecondAndWrite();

        links.follow(first, second, 2);
        deliverStreamOf(second);

        assertThat(second.info("sync_full")).isEqualTo("0");
        assertThat(first.ask("GET changed")).isEqualTo("\"new\"");
        assertThat(releaseDigestOf(first)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"0, alongside the old data", "1, saving the full sync to disk first"})
    void a_demoted_master_cancels_its_digest_when_a_full_sync_replaces_the_data(String maxMemory, String loadMode) {
        beginAndHoldDigestOf(first, second);
        failOverWithLoss();
        first.ask("CONFIG SET maxmemory " + maxMemory);

        links.follow(first, second, 2);

        assertThat(first.engine.logged).anyMatch(line -> line.contains(loadMode));
        assertThat(first.ask("GET changed")).isEqualTo("\"new\"");
        assertThat(releaseDigestOf(first)).contains("failed", "a full sync replaced its data");
    }

    @Test
    void a_digest_that_completes_during_a_full_sync_covers_only_the_old_data() {
        String expected = beginAndHoldDigestOf(first, second);
        failOverWithLoss();
        first.engine.core.env().settings().set(Directives.KEY_LOAD_DELAY_MICROS, 1_000_000L);
        first.coordinatorCommand("FOLLOW set-1 2 " + WiredLinks.ADDRESS);
        WiredLinks.carry(links.open(first, second));
        first.advance(1000);
        assertThat(first.engine.logged).anyMatch(line -> line.contains("alongside the old data"));
        assertThat(first.status("linkStatus")).isEqualTo("sync");

        assertThat(releaseDigestOf(first)).isEqualTo(expected);

        first.engine.core.env().settings().set(Directives.KEY_LOAD_DELAY_MICROS, 0L);
        first.advance(100);
        assertThat(first.ask("GET changed")).isEqualTo("\"new\"");
        assertThat(result(first)).isEqualTo(expected);
    }
}
