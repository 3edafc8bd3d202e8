package io.redisreplicaset.datanode.engine.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.replication.FakeReplica;
import io.redisreplicaset.datanode.engine.replication.WiredLinks;
import io.redisreplicaset.datanode.server.WiredNode;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests what an importing set keeps with its data: its identity as a successor, and the record of its cut-over.
final class HandoverJournalTest {
    private static final String OPEN_SET = "set_id:east\r\nyield_obstacle:\r\n";
    private static final String YIELD_ID = "d".repeat(40);

    private final ImportUnderTest source;
    private final WiredNode master;
    private final WiredNode second;
    private final WiredLinks links = new WiredLinks();

    HandoverJournalTest(@TempDir Path directory) {
        source = new ImportUnderTest(directory);
        master = source.node;
        second = WiredNode.member(directory, "cache-1", "save \"\"");
        source.follow();
    }

    /// A number that is derived from the import's identity.
    private static String identityOf(WiredNode node) {
        return node.status("sourceFence");
    }

    private String dataName() {
        return master.replicationId().substring(0, 8);
    }

    private void sourceSendsAnotherFullSync() {
        source.acceptStream();
        source.stream().sendsFullSync(source.id, source.offset, "k");
    }

    /// Cuts over safely from a set, and returns the YIELD that it got.
    private String takeOverFromSet() {
        source.moreInfo = OPEN_SET;
        source.sourceCommand("CUTOVER safe");
        source.answer();
        source.answer();
        source.write("REPLCONF GETACK * replicaset-yield " + YIELD_ID);
        source.moreInfo = OPEN_SET + "source_stage:yielded\r\nsource_settled:1\r\n";
        return source.answer().getFirst();
    }

    @Test
    void the_identity_survives_a_later_full_sync_and_a_failover() {
        String identity = identityOf(master);
        source.stream().closes();
        sourceSendsAnotherFullSync();
        links.follow(second, master, 1);

        second.promote(2);
        second.coordinatorCommand(
                "SOURCE set-1 2 LINK " + ImportUnderTest.sealed(WiredNode.SET_PASSWORD, "host other\nport 1"));

        assertThat(identityOf(second)).isEqualTo(identity);
        assertThat(second.status("importedFrom")).isEqualTo("source.example:6380");
    }

    @Test
    void a_copy_of_the_volumes_in_another_resource_has_another_identity() {
        source.link(ImportUnderTest.ACCESS + "\nself-uid 0a0a0a0a-1111");
        String identity = identityOf(master);

        source.link(ImportUnderTest.ACCESS + "\nself-uid 0b0b0b0b-1111");
        assertThat(identityOf(master)).isNotEqualTo(identity);

        source.link(ImportUnderTest.ACCESS + "\nself-uid 0a0a0a0a-1111");
        assertThat(identityOf(master)).isEqualTo(identity);
    }

    @Test
    void a_new_import_has_a_new_identity_and_no_result() {
        String identity = identityOf(master);
        source.sourceCommand("FORCE " + dataName());

        source.sourceCommand("REPLACE " + dataName());
        assertThat(master.coordinatorCommand("STATUS")).doesNotContain("importedFrom", "cutoverDone");
        source.link(ImportUnderTest.ACCESS);
        source.stream().completesHandshake();
        source.stream().sendsFullSync(source.id, source.offset, "k");

        assertThat(identityOf(master)).isNotEqualTo(identity);
        assertThat(master.coordinatorCommand("STATUS")).doesNotContain("cutoverDone");
    }

    @Test
    void the_records_of_the_source_are_relayed_but_not_adopted() {
        String identity = identityOf(master);

        source.write("REPLCONF GETACK * replicaset-import east," + "e".repeat(40) + ",ZWFzdA==");

        assertThat(identityOf(master)).isEqualTo(identity);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_new_master_reports_the_cutover_from_the_stream_or_from_a_full_sync(boolean followsFirst) {
        if (followsFirst) {
            links.follow(second, master, 1);
        }
        String importId = master.status("importId");
        assertThat(importId).matches("[0-9a-f]{40}");
        assertThat(takeOverFromSet()).isEqualTo("REPLICASET YIELD set-1." + importId + " cache");
        if (!followsFirst) {
            links.follow(second, master, 1);
        }
        links.carryAll();

        second.promote(2);

        assertThat(second.status("importedFrom")).isEqualTo("source.example:6380");
        assertThat(second.status("importId")).isEqualTo(importId);
        assertThat(second.status("cutoverDone")).isEqualTo("safe");
        assertThat(second.status("cutoverReplid")).isEqualTo(source.id);
        assertThat(second.status("cutoverOffset")).isEqualTo(Long.toString(source.offset));
        assertThat(second.status("cutoverNote")).startsWith("no write was lost, writes were held");
    }

    @Test
    void the_stream_that_a_failback_follows_begins_with_select() {
        FakeReplica replica = FakeReplica.online(master, 7002);

        takeOverFromSet();

        assertThat(String.join("\n", replica.stream()))
                .containsSubsequence(" cut-over ", "SELECT 0", "replicaset-takeover " + YIELD_ID, "replicaset-import");
    }

    @Test
    void a_failback_begins_a_new_import() {
        String identity = identityOf(master);
        source.sourceCommand("FORCE " + dataName());
        FakeReplica standby = FakeReplica.online(master, 0);
        master.ask("REPLICASET YIELD west-id west");
        String yieldId = String.join(" ", standby.stream()).replaceFirst(".*replicaset-yield (\\w+).*", "$1");
        source.moreInfo = "source_takeover:" + yieldId + "," + source.id + ",500\r\n";

        source.link("host west\nport 6379");
        source.acceptControlConnection();
        source.answer();

        assertThat(master.status("sourceStage")).isEqualTo("following");
        assertThat(master.status("importedFrom")).isEqualTo("west:6379");
        assertThat(identityOf(master)).isNotEqualTo(identity);
    }

    @Test
    void a_forced_cutover_names_the_source_of_the_data_and_not_one_that_never_answered() {
        source.link("host typo\nport 6379");

        source.sourceCommand("FORCE " + dataName());
        source.sourceCommand("FORCE " + dataName());

        assertThat(master.status("importedFrom")).isEqualTo("source.example:6380");
        assertThat(master.status("cutoverDone")).isEqualTo("forced");
        assertThat(master.status("cutoverOffset")).isEqualTo("100");
    }

    @Test
    void a_forced_cutover_before_the_first_full_sync_names_no_source() {
        source.sourceCommand("REPLACE " + dataName());

        source.sourceCommand("FORCE " + dataName());

        assertThat(master.status("cutoverDone")).isEqualTo("forced");
        assertThat(master.coordinatorCommand("STATUS")).doesNotContain("importedFrom", "cutoverOffset");
    }
}
