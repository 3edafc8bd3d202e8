package io.redisreplicaset.datanode.engine.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.server.WiredNode;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests which replicas outside a set get a Bloom filter.
final class ReplicaTypesTest {
    private final WiredNode node;

    ReplicaTypesTest(@TempDir Path directory) {
        node = WiredNode.standalone(directory, "save \"\"", "repl-diskless-sync-delay 0");
    }

    private String fullSyncAfter(String replconf) {
        FakeReplica replica = new FakeReplica(node, 7002);
        replica.client.send("REPLCONF " + replconf);
        return replica.sendAndReceive("PSYNC ? -1");
    }

    @Test
    void a_replica_never_gets_a_filter_even_if_one_transaction_creates_and_deletes_it() {
        FakeReplica replica = FakeReplica.online(node, 7002);
        long offset = node.offset();

        node.client().sendPipeline("MULTI", "BF.ADD f a", "DEL f", "EXEC");
        node.runUntilIdle();

        assertThat(node.info("connected_slaves")).isEqualTo("0");
        assertThat(replica.stream()).isEmpty();
        assertThat(new FakeReplica(node, 7002).sendAndReceive("PSYNC " + node.replicationId() + " " + (offset + 1)))
                .startsWith("+FULLRESYNC ");
    }

    @ParameterizedTest
    @CsvSource({
        "capa hash-field-expiry, upgrade that data node",
        "capa hash-field-expiry listening-port 0, upgrade all data nodes of the standby set",
        "version 9.1.0, Valkey's modules differ"
    })
    void the_directive_does_not_vouch_for_older_data_nodes_or_valkey(String replconf, String advice) {
        node.ask("CONFIG SET repl-outside-types bloom");
        node.ask("BF.ADD f a");

        assertThat(fullSyncAfter(replconf))
                .startsWith("-NOMASTERLINK The data has ")
                .contains(advice);
    }

    @Test
    void a_redis_replica_is_served_only_while_the_directive_names_the_type() {
        node.ask("CONFIG SET repl-outside-types json");
        node.ask("BF.ADD f a");
        assertThat(fullSyncAfter("capa rdb-channel-repl")).contains("add 'bloom' to repl-outside-types");

        node.ask("CONFIG", "SET", "repl-outside-types", "json bloom");
        assertThat(fullSyncAfter("capa rdb-channel-repl")).startsWith("+FULLRESYNC ");

        node.ask("CONFIG", "SET", "repl-outside-types", "");
        node.runUntilIdle();
        assertThat(node.info("connected_slaves")).isEqualTo("0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"rdb-only 1", "capa hash-field-expiry capa bloom"})
    void tools_and_current_data_nodes_need_no_directive(String replconf) {
        node.ask("BF.ADD f a");

        assertThat(fullSyncAfter(replconf)).startsWith("+FULLRESYNC ");
    }
}
