package io.redisreplicaset.datanode.engine.source;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.replication.FakeReplica;
import io.redisreplicaset.datanode.engine.replication.WiredLinks;
import io.redisreplicaset.datanode.server.WiredNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests an import from a source with search indexes. The commands are those that RediSearch 2.10 replicates.
final class LeftBehindImportTest {
    private final Path directory;
    private final ImportUnderTest source;
    private final WiredNode node;

    LeftBehindImportTest(@TempDir Path directory) throws IOException {
        this.directory = directory;
        source = new ImportUnderTest(directory);
        node = source.node;
        source.follow(Files.readString(Path.of("src/test/resources/rdb/search-2.10-index.rdb"), ISO_8859_1));
    }

    private void assertLeftBehind(String... entries) {
        assertLeftBehind(node, entries);
    }

    private static void assertLeftBehind(WiredNode master, String... entries) {
        assertThat(master.coordinatorCommand("STATUS"))
                .contains("\"leftBehind\", [\"" + String.join("\", \"", entries) + "\"]");
    }

    @Test
    void the_status_names_the_index_of_the_full_sync_also_after_the_cutover() {
        assertLeftBehind("search index 'items'");

        source.sourceCommand("FORCE " + node.replicationId().substring(0, 8));

        assertLeftBehind("search index 'items'");
        assertThat(node.ask("FT.DROPINDEX items")).startsWith("-ERR unknown command");
    }

    @Test
    void index_commands_update_the_status_and_reach_the_replicas_without_a_full_sync() {
        FakeReplica replica = FakeReplica.online(node, 7002);

        source.write("FT._CREATEIFNX new SCHEMA t TEXT", "_FT._ALTERIFNX new SCHEMA ADD x TAG", "FT.DICTADD slang lol");
        assertThat(node.status("sourceError")).isEmpty();
        source.write("MULTI", "DEL item:1", "FT._DROPINDEXIFX items _FORCEKEEPDOCS", "EXEC", "SET after 1");

        assertLeftBehind("search index 'new'", "search dictionary 'slang'");
        assertThat(node.ask("EXISTS item:1 after")).isEqualTo(":1");
        assertThat(source.stream().isOver()).isFalse();
        assertThat(replica.stream()).contains("FT._CREATEIFNX new SCHEMA t TEXT", "SET after 1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"FT.DROPINDEX items DD", "_FT.DROP items", "FT.SUGADD words hello 1", "TS.ADD t 1 1"})
    void a_command_that_changes_keys_in_an_unknown_way_needs_a_full_sync_and_aborts_its_transaction(String command) {
        source.write("MULTI", "SET partial 1", command, "EXEC");
        node.advance(100);

        assertThat(node.ask("GET partial")).isEqualTo("nil");
        assertThat(node.status("sourceError")).containsIgnoringCase(command.split(" ", 2)[0]);
        assertThat(source.acceptStream()).isEqualTo("PSYNC ? -1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"FLUSHALL", "FLUSHDB"})
    void a_flush_drops_the_search_state_of_database_0_also_on_a_replica(String flush) {
        WiredNode replica = WiredNode.member(directory, "cache-1", "save \"\"");
        WiredLinks links = new WiredLinks();
        links.follow(replica, node, 1);
        source.write("FT.ALIASADD current items", "FT.SYNUPDATE items 1 a b", "FT.DICTADD slang lol");
        source.write("SELECT 2", "FT.CREATE other SCHEMA t TEXT", "SELECT 3", "FT.CREATE gone SCHEMA t TEXT");

        source.write("FLUSHDB", "SELECT 0", flush);
        links.carryAll();

        assertLeftBehind("search index 'other' of database 2");
        replica.promote(2);
        assertLeftBehind(replica, "search index 'other' of database 2");
    }

    @Test
    void a_promoted_replica_has_the_list_from_its_full_sync_and_from_the_stream() {
        WiredNode replica = WiredNode.member(directory, "cache-1", "save \"\"");
        WiredLinks links = new WiredLinks();
        links.follow(replica, node, 1);
        source.write("MULTI", "FT.CREATE new SCHEMA t TEXT", "FT._ALIASADDIFNX current new", "EXEC");
        links.carryAll();

        replica.promote(2);

        assertLeftBehind(
                replica, "search index 'items'", "search index 'new'", "alias 'current' of search index 'new'");
    }

    @Test
    void the_list_of_another_set_is_not_inherited() {
        String field = "replicaset-left-behind";
        String list = "set-2,INDEX,YQ==,,0";
        source.stream().closes();
        source.acceptStream();
        String snapshot =
                "REDIS0011\372" + (char) field.length() + field + (char) list.length() + list + "\377" + "\0".repeat(8);

        source.stream().sends("+FULLRESYNC " + source.id + " 200\r\n$" + snapshot.length() + "\r\n" + snapshot);

        assertThat(node.status("sourceLink")).isEqualTo("up");
        assertThat(node.coordinatorCommand("STATUS")).doesNotContain("leftBehind");
    }

    @Test
    void another_full_sync_replaces_the_list() {
        source.stream().closes();
        source.acceptStream();
        source.stream().sendsFullSync(source.id, source.offset + 1, "k");

        assertThat(node.coordinatorCommand("STATUS")).doesNotContain("leftBehind");
    }
}
