package io.redisreplicaset.datanode.engine.source;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.replica.FakeUpstream;
import io.redisreplicaset.datanode.server.WiredNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests an import of Bloom filters into a set with an older member.
final class ImportTypeGateTest {
    private static final String VOTER = "c".repeat(40);

    private final ImportUnderTest source;
    private final WiredNode node;

    ImportTypeGateTest(@TempDir Path directory) {
        source = new ImportUnderTest(directory, VOTER);
        node = source.node;
        source.runs("redis_version:8.8.0", "bf", 80800);
        source.follow();
        node.coordinatorCommand("PEERS set-1 cache-1 10.0.0.1 6379");
        node.heartbeatFromOlder("cache-1", VOTER, 1);
    }

    private void sendFilters() throws IOException {
        String snapshot =
                new String(Files.readAllBytes(Path.of("src/test/resources/rdb/redis-8.8-bloom.rdb")), ISO_8859_1);
        source.acceptStream();
        source.stream().sends("+FULLRESYNC " + source.id + " 500\r\n$" + snapshot.length() + "\r\n" + snapshot);
    }

    /// Returns the reply once the other voter has acknowledged the stream.
    private String ask(String... words) {
        ClientUnderTest client = node.client();
        String reply = words.length == 1 ? client.send(words[0]) : client.send(words);
        node.ackedBy(VOTER, Long.parseLong(node.status("epoch")));
        return reply + client.received();
    }

    @Test
    void a_transaction_with_the_type_is_not_applied_in_part_and_the_status_names_the_member() {
        source.write("MULTI", "SET plain 1", "BF.RESERVE f 0.01 100 EXPANSION 2", "EXEC");

        assertThat(ask("EXISTS plain f")).isEqualTo(":0");
        assertThat(node.status("sourceError")).contains("cache-1 runs an older release");
    }

    @Test
    void a_full_sync_with_the_type_replaces_the_data_only_once_the_member_is_upgraded() throws IOException {
        source.stream().closes();
        node.advance(1100);
        sendFilters();
        assertThat(ask("EXISTS k")).isEqualTo(":1");
        assertThat(node.status("sourceError")).contains("cache-1 runs an older release");

        node.heartbeatFrom("cache-1", VOTER, 1);
        node.advance(1100);
        sendFilters();

        assertThat(ask("BF.EXISTS fixed a")).isEqualTo(":1");
        assertThat(node.commonTypes()).contains("bloom");
    }

    @Test
    void the_link_announces_only_the_types_of_the_whole_set() {
        source.stream().closes();
        node.advance(1100);
        FakeUpstream link = node.upstreams.attempts().getLast();
        link.opens();
        link.sendsLines("+PONG");

        assertThat(link.takeRequests()).endsWith("REPLCONF capa eof capa psync2 capa hash-field-expiry");
    }
}
