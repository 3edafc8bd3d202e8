package io.redisreplicaset.datanode.engine.propagation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ReadBarrierTest {
    private final EngineUnderTest node =
            new EngineUnderTest(true, "replicaset-id set", "replicaset-durability quorum", "linearizable-reads yes");
    private final ReplyGate gate = node.core.writePath().replyGate();
    private final ClientUnderTest client = node.client();

    @BeforeEach
    void commitOneKey() {
        client.send("SET key old");
        node.runIteration();
        node.takePropagated();
        gate.on(true);
        commitAll();
    }

    private void commitAll() {
        long offset = node.core.writePath().stream().offset();
        gate.committed(offset, offset);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "GET key",
                "GET missing",
                "LLEN key",
                "DBSIZE",
                "SCAN 0",
                "SET key new NX",
                "DEL missing",
                "BLPOP missing 0.001",
                "EVAL return(redis.call('GET','key')) 0",
                "EVAL_RO return(redis.call('GET','key')) 0",
                "MULTI;GET key;EXEC",
                "WATCH key;MULTI;EXEC",
                "FUNCTION LIST",
                "FUNCTION DUMP"
            })
    void a_linearizable_read_is_answered_only_after_the_quorum_acks_a_later_offset(String commands) {
        assertThat(client.sendPipeline(commands.split(";"))).isEmpty();
        node.advanceTime(10);
        node.runIteration();
        assertThat(client.received()).isEmpty();

        commitAll();

        assertThat(client.received()).isNotEmpty();
    }

    @Test
    void concurrent_linearizable_reads_are_confirmed_by_a_single_ping_to_the_replicas() {
        List<ClientUnderTest> readers = Stream.generate(node::client).limit(20).toList();
        readers.forEach(reader -> reader.send("GET key"));
        assertThat(node.scheduler.maySleepNanos()).isZero();
        node.runIteration();
        node.runIteration();
        commitAll();

        assertThat(node.takePropagated()).containsExactly("PING");
        assertThat(readers).allSatisfy(reader -> assertThat(reader.received()).contains("old"));
    }

    @Test
    void a_linearizable_read_is_not_released_by_the_ack_of_a_ping_sent_before_the_read() {
        ClientUnderTest later = node.client();
        client.send("GET key");
        node.runIteration();
        later.send("GET key");

        commitAll();

        assertThat(client.received()).contains("old");
        assertThat(later.received()).isEmpty();
    }

    @Test
    void a_read_without_quorum_confirmation_fails_with_noquorum() {
        client.send("GET key");
        node.advanceTime(5001);

        assertThat(client.received()).startsWith("-NOQUORUM");
    }

    @Test
    void a_linearizable_read_on_a_fenced_master_is_answered_only_after_the_master_resumes() {
        client.send("GET key");
        node.core.writePath().propagation().closedWhile(() -> true);
        node.runIteration();
        commitAll();
        assertThat(client.received()).isEmpty();

        node.core.writePath().propagation().closedWhile(() -> false);
        node.runIteration();
        commitAll();
        assertThat(client.received()).contains("old");
    }

    @Test
    void reads_do_not_advance_the_offset_while_writes_are_paused() {
        assertThat(node.client().send("CLIENT PAUSE 1000 WRITE")).isEqualTo("+OK");
        client.send("GET key");
        node.advanceTime(999);
        assertThat(node.takePropagated()).isEmpty();

        node.advanceTime(1);
        node.runIteration();
        commitAll();
        assertThat(client.received()).contains("old");
    }

    @Test
    void a_master_importing_from_an_external_source_answers_reads_immediately() {
        node.dependencies.relaysSource = true;

        assertThat(client.send("GET key")).contains("old");
        node.runIteration();
        assertThat(node.takePropagated()).isEmpty();
    }

    @Test
    void linearizable_reads_require_quorum_durability() {
        assertThatThrownBy(() -> new EngineUnderTest("replicaset-id set", "linearizable-reads yes"))
                .hasMessageContaining("quorum or quorum-fsync, got async");
        assertThatThrownBy(() -> new EngineUnderTest("replicaset-durability quorum", "linearizable-reads yes"))
                .hasMessageContaining("got a standalone node");
    }
}
