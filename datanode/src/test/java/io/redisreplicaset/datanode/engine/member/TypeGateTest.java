package io.redisreplicaset.datanode.engine.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.replication.FakeReplica;
import io.redisreplicaset.datanode.server.WiredNode;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests a master whose other voter, `cache-1`, may be of a release without Bloom filters.
final class TypeGateTest {
    private static final String VOTER = "c".repeat(40);
    private static final String REFUSAL =
            "can't be stored until every member can hold them: cache-1 runs an older" + " release. Upgrade its image";

    private final WiredNode node;

    TypeGateTest(@TempDir Path directory) {
        node = WiredNode.member(directory, "cache-0", "save \"\"");
        node.promote(1, VOTER);
        node.ackedBy(VOTER, 1);
        node.coordinatorCommand("PEERS set-1 cache-1 10.0.0.1 6379");
    }

    private void peerIsOlder() {
        node.heartbeatFromOlder("cache-1", VOTER, 1);
    }

    /// Returns the reply once the other voter has acknowledged the stream.
    private String ask(String... words) {
        ClientUnderTest client = node.client();
        String reply = words.length == 1 ? client.send(words[0]) : client.send(words);
        node.ackedBy(VOTER, Long.parseLong(node.status("epoch")));
        return reply + client.received();
    }

    @Test
    void a_new_set_accepts_the_type_before_any_member_has_answered_and_adds_no_record() {
        FakeReplica replica = FakeReplica.online(node, 7002);
        node.heartbeatFrom("cache-1", VOTER, 1);
        node.coordinatorCommand("PEERS set-1 cache-1 10.0.0.1 6379 cache-2 10.0.0.2 6379");
        node.promote(2, VOTER);

        assertThat(replica.stream()).noneMatch(command -> command.contains("replicaset-types"));
        assertThat(ask("BF.ADD f a")).isEqualTo(":1");
    }

    @Test
    void the_first_write_is_refused_until_the_older_member_is_upgraded() {
        peerIsOlder();
        assertThat(ask("BF.ADD f a")).startsWith("-ERR ").endsWith(REFUSAL);
        assertThat(ask("JSON.SET doc $ 1")).isEqualTo("-ERR JSON keys " + REFUSAL);
        assertThat(ask("BF.EXISTS f a")).isEqualTo(":0");
        assertThat(ask("SET plain 1")).isEqualTo("+OK");
        assertThat(node.commonTypes()).isEmpty();

        node.heartbeatFrom("cache-1", VOTER, 1);

        assertThat(ask("BF.ADD f a")).isEqualTo(":1");
        assertThat(node.commonTypes()).contains("bloom");
    }

    @Test
    void an_unseen_member_counts_as_older_once_the_set_has_had_an_older_one() {
        peerIsOlder();
        node.promote(2, VOTER);
        node.coordinatorCommand("PEERS set-1 cache-1 10.0.0.1 6379 cache-2 10.0.0.2 6379");
        node.heartbeatFrom("cache-1", VOTER, 2);

        assertThat(ask("BF.ADD f a")).contains("cache-2 has not answered");
    }

    @Test
    void a_transaction_is_refused_as_a_whole_even_if_the_older_member_appears_before_exec() {
        ClientUnderTest early = node.client();
        early.sendPipeline("MULTI", "SET plain 1", "BF.ADD f a");
        peerIsOlder();

        node.ackedBy(VOTER, 1);
        assertThat(early.send("EXEC")).startsWith("-EXECABORT").endsWith(REFUSAL);
        assertThat(node.client().sendPipeline("MULTI", "SET plain 1", "BF.ADD f a", "EXEC"))
                .contains(REFUSAL, "-EXECABORT");
        assertThat(ask("DBSIZE")).isEqualTo(":0");
    }

    @Test
    void a_script_gets_the_refusal() {
        peerIsOlder();

        assertThat(ask("EVAL", "return redis.call('BF.ADD', 'f', 'a')", "0")).contains(REFUSAL);
    }

    @Test
    void restore_is_refused_only_for_a_payload_of_the_type() {
        String move = "local dump = redis.call('DUMP', KEYS[1]); redis.call('DEL', KEYS[1]);"
                + " return redis.call('RESTORE', KEYS[1], 0, dump)";
        ask("BF.ADD f a");
        ask("SET plain 1");
        peerIsOlder();

        assertThat(ask("EVAL", move, "1", "f")).contains(REFUSAL);
        assertThat(ask("EVAL", move, "1", "plain")).isEqualTo("+OK");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"RENAME f g", "MOVE f 1", "SWAPDB 0 1", "EXPIRE f 100", "COPY f g;DEL f", "SELECT 1;FLUSHDB"})
    void writes_go_on_while_the_data_has_the_type(String commands) {
        ask("BF.ADD f a");
        peerIsOlder();

        node.client().sendPipeline(commands.split(";"));

        assertThat(ask("BF.ADD other a")).isEqualTo(":1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "DEL f",
                "SET f 1",
                "MSET f 1 g 2",
                "SADD s a;RENAME s f",
                "SADD s a;SUNIONSTORE f s",
                "COPY f g;COPY f g REPLACE;UNLINK f g",
                "FLUSHALL",
                "MOVE f 1;SELECT 1;FLUSHDB",
                "SWAPDB 0 1;SELECT 1;DEL f"
            })
    void writes_are_refused_again_once_the_last_key_is_gone(String commands) {
        ask("BF.ADD f a");
        peerIsOlder();

        node.client().sendPipeline(commands.split(";"));

        assertThat(ask("BF.ADD other a")).endsWith(REFUSAL);
    }
}
