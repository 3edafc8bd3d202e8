package io.redisreplicaset.datanode.engine.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.replication.FakeReplica;
import io.redisreplicaset.datanode.engine.replication.WiredLinks;
import io.redisreplicaset.datanode.membership.SourcePosition;
import io.redisreplicaset.datanode.replication.Forks;
import io.redisreplicaset.datanode.replication.ReplicationId;
import io.redisreplicaset.datanode.server.WiredNode;
import io.redisreplicaset.datanode.source.FullSyncPolicy;
import io.redisreplicaset.datanode.source.SourceInfo;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// How a set that follows a source keeps its own forks, for a standby of its own.
final class RelayedForksTest {
    private final Path directory;
    private final ImportUnderTest source;
    private final WiredNode master;

    RelayedForksTest(@TempDir Path directory) {
        this.directory = directory;
        source = new ImportUnderTest(directory);
        master = source.node;
        source.follow();
    }

    private WiredNode newReplica(String name) {
        WiredNode replica = WiredNode.member(directory, name, "save \"\"");
        new WiredLinks().follow(replica, master, 1);
        return replica;
    }

    private void standbyAttaches() {
        FakeReplica.standbyOf(master).client.send("PSYNC " + master.replicationId() + " " + (master.offset() + 1));
        master.runUntilIdle();
    }

    @Test
    void a_member_that_missed_a_replication_id_proves_that_it_has_those_writes_and_resumes_the_source() {
        standbyAttaches();
        source.write("SELECT 3", "SET a 1");
        WiredNode second = newReplica("cache-1");
        WiredNode absent = newReplica("cache-2");
        second.promote(2);
        new WiredLinks().follow(master, second, 2);
        ReplicationId missed = new ReplicationId(second.replicationId());
        long held = second.offset();
        master.promote(3);
        new WiredLinks().follow(absent, master, 3);
        absent.promote(4);

        assertThat(Forks.parse(absent.info("repl_forks")).include(missed, held)).isTrue();

        absent.coordinatorCommand(
                "SOURCE set-1 4 LINK " + ImportUnderTest.sealed(WiredNode.SET_PASSWORD, ImportUnderTest.ACCESS));
        var attempts = absent.upstreams.attempts();
        assertThat(attempts.get(attempts.size() - 2).completesHandshake())
                .isEqualTo("PSYNC " + source.id + " " + (source.offset + 1));
    }

    private SourcePosition end() {
        return new SourcePosition(new ReplicationId(master.replicationId()), master.offset());
    }

    /// Whether a standby at `held` takes a full sync from the master without approval.
    private boolean isAcceptedAt(SourcePosition held) {
        return FullSyncPolicy.allows(
                Optional.of(held),
                true,
                end(),
                Optional.of(SourceInfo.parse(master.engine.control.info(List.of("replication")))));
    }

    private void sourceSendsFullSync() {
        master.advance(100);
        source.acceptStream();
        source.offset += 1_000;
        source.stream().sendsFullSync(source.id, source.offset, "again");
        assertThat(master.ask("EXISTS again")).isEqualTo(":1");
    }

    @Test
    void a_standby_accepts_the_data_of_another_full_sync_from_the_source() {
        standbyAttaches();
        source.write("SET a 1");
        SourcePosition held = end();

        source.stream().closes();
        sourceSendsFullSync();

        assertThat(isAcceptedAt(held)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"LPUSH k x", "MULTI,SET n 1,LPUSH k x,EXEC"})
    void a_standby_accepts_the_data_before_and_after_the_full_sync_that_a_failed_command_needs(String commands) {
        standbyAttaches();
        source.write("SET a 1");
        SourcePosition held = end();

        source.write(commands.split(",", -1));
        assertThat(isAcceptedAt(held)).isTrue();

        sourceSendsFullSync();
        assertThat(isAcceptedAt(held)).isTrue();
        assertThat(isAcceptedAt(new SourcePosition(held.id(), held.offset() + 1_000)))
                .isFalse();
    }

    @Test
    void a_standby_accepts_the_full_sync_that_follows_an_unreplicated_change() {
        standbyAttaches();
        SourcePosition held = end();

        master.forceFullSync();

        assertThat(master.replicationId()).isNotEqualTo(held.id().hex());
        assertThat(isAcceptedAt(held)).isTrue();
    }

    @Test
    void a_standby_keeps_its_data_if_an_approved_full_sync_brings_other_data() {
        standbyAttaches();
        SourcePosition held = end();

        source.sourceCommand("REPLACE " + master.replicationId().substring(0, 8));
        source.link(ImportUnderTest.ACCESS.replace("first", "second"));
        source.stream().completesHandshake();
        source.stream().sendsFullSync("b".repeat(40), 1, "other");

        assertThat(master.ask("EXISTS other")).isEqualTo(":1");
        assertThat(isAcceptedAt(held)).isFalse();
    }

    @Test
    void no_prefix_of_the_stream_counts_the_record_as_bytes_of_the_source_or_selects_another_database() {
        source.write("SELECT 3", "SET a 1");
        FakeReplica replica = FakeReplica.online(master, 7001);
        String position = source.id + " " + source.offset + " ";

        standbyAttaches();

        assertThat(replica.stream())
                .satisfiesExactly(
                        marker -> assertThat(marker).contains(" torn " + position),
                        record -> assertThat(record).startsWith("REPLCONF GETACK * replicaset-forks"),
                        marker -> assertThat(marker).contains(" following " + position));
        source.write("SET b 2");
        assertThat(replica.stream()).containsExactly("SET b 2");
    }
}
