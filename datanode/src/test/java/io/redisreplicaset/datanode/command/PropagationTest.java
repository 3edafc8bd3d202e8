package io.redisreplicaset.datanode.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.command.Transcript.Section;
import io.redisreplicaset.datanode.command.Transcript.Step;
import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.resp.RequestParser;
import io.redisreplicaset.datanode.resp.RespWriter;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/// Checks that commands add to the replication stream what redis-server 7.0.15 sends to its replicas, except where a
/// test notes a difference.
final class PropagationTest {
    private EngineUnderTest node = new EngineUnderTest("enable-debug-command yes");
    private ClientUnderTest client = node.client();

    @BeforeEach
    void startStreamInDatabase0() {
        node = new EngineUnderTest("enable-debug-command yes", "save \"\"");
        client = node.client();
        client.send("SET x x");
        client.send("DEL x");
        node.takePropagated();
    }

    private List<String> after(String... lines) {
        for (String line : lines) {
            client.send(line);
        }
        return node.takePropagated();
    }

    @TestFactory
    Stream<DynamicTest> commands_are_propagated_as_in_redis() {
        return Stream.of(
                        "propagation",
                        "propagation-of-elements",
                        "propagation-of-expiry",
                        "propagation-of-json",
                        "propagation-of-streams",
                        "propagation-since-7.0")
                .flatMap(file -> Transcript.read(file).stream())
                .map(section -> DynamicTest.dynamicTest(section.heading(), () -> play(section)));
    }

    /// Scripts run at the end of an event-loop iteration.
    @TestFactory
    Stream<DynamicTest> scripts_are_propagated_by_their_effects() {
        return Transcript.read("propagation-of-scripts").stream()
                .map(section -> DynamicTest.dynamicTest(section.heading(), () -> play(section)));
    }

    private void play(Section section) {
        startStreamInDatabase0();
        for (Step step : section.steps()) {
            if (step.client().isEmpty()) {
                node.clock.advanceMillis(Long.parseLong(step.input().replace(" ms", "")));
                continue;
            }
            client.send(step.words());
            if (client.client().isBlocked()) {
                node.runIteration();
            }

            assertThat(node.takePropagated().stream()
                            .map(line -> line.replaceAll("\\b1[67]\\d{11}\\b", "<ms>"))
                            .toList())
                    .as(step.location())
                    .isEqualTo(step.expectedLines());
        }
    }

    @Test
    void the_replication_stream_begins_with_select() {
        EngineUnderTest fresh = new EngineUnderTest();
        ClientUnderTest freshClient = fresh.client();

        freshClient.send("SELECT 3");
        freshClient.sendPipeline("MULTI", "SET a 1", "SET b 1", "EXEC");

        assertThat(fresh.takePropagated()).containsExactly("SELECT 3", "MULTI", "SET a 1", "SET b 1", "EXEC");
    }

    @Test
    void propagates_absolute_expiry_times_in_milliseconds() {
        long now = node.clock.unixMillis();

        assertThat(after("SET a 1 EX 100", "PEXPIRE a 5", "GETEX a PX 7", "SETEX a 2 v"))
                .containsExactly(
                        "SET a 1 PXAT " + (now + 100_000),
                        "PEXPIREAT a " + (now + 5),
                        "PEXPIREAT a " + (now + 7),
                        "SET a v PXAT " + (now + 2000));
    }

    /// Redis propagates the condition too, but a replica with another version or clock might evaluate it differently.
    @Test
    void expire_is_propagated_without_its_gt_lt_or_xx_option() {
        long now = node.clock.unixMillis();

        assertThat(after("SET a 1 EX 100", "EXPIRE a 200 GT", "EXPIRE a 50 LT XX", "EXPIRE a 60 LT"))
                .containsExactly(
                        "SET a 1 PXAT " + (now + 100_000),
                        "PEXPIREAT a " + (now + 200_000),
                        "PEXPIREAT a " + (now + 50_000));
    }

    @Test
    void propagation_preserves_the_case_of_the_command_name() {
        assertThat(after("sEt a 1")).containsExactly("sEt a 1");
    }

    @Test
    void a_writable_replica_does_not_propagate_local_writes() {
        node.dependencies.isReplica = true;
        client.send("CONFIG SET replica-read-only no");

        assertThat(after("SET a 1", "INCRBYFLOAT f 1", "FLUSHALL", "PUBLISH c m", "EXPIRE f 1"))
                .isEmpty();
    }

    @Test
    void does_not_propagate_commands_from_upstream() {
        node.dependencies.isReplica = true;

        node.fromUpstream("SET", "a", "1");

        assertThat(node.takePropagated()).isEmpty();
        assertThat(node.stored(0)).isEqualTo(1);
    }

    @Test
    void replicaof_inside_multi_propagates_exec_before_the_role_changes() {
        // Sentinel changes the role and the settings in one transaction.
        assertThat(after("MULTI", "SET a 1", "SET b 1", "REPLICAOF NO ONE", "SET c 1", "EXEC"))
                .containsExactly("MULTI", "SET a 1", "SET b 1", "EXEC", "SET c 1");
        assertThat(node.dependencies.recordedCalls).containsExactly("promote");
    }

    @Test
    void the_last_write_offset_of_a_client_advances_only_with_its_own_writes() {
        client.send("SET a 1");
        long afterWrite = node.core.writePath().stream().offset();
        node.client().send("SET b 1");

        client.send("GET b");
        assertThat(client.client().lastWriteOffset()).isEqualTo(afterWrite);
        client.send("FLUSHALL");
        assertThat(client.client().lastWriteOffset())
                .isEqualTo(node.core.writePath().stream().offset());
        client.send("PUBLISH c m");
        assertThat(client.client().lastWriteOffset())
                .isEqualTo(node.core.writePath().stream().offset());
    }

    @Test
    void a_large_set_over_an_expired_key_is_propagated_as_one_del_and_one_set() {
        client.send("SET old x PX 1");
        node.takePropagated();
        node.clock.advanceMillis(2);
        String large = "SET old " + "v".repeat(100_000);

        runFromBuffer(large);
        runFromBuffer("SET next x");

        assertThat(node.takePropagated()).containsExactly("MULTI", "DEL old", large, "EXEC", "SET next x");
    }

    /// Runs a command parsed from a RESP buffer, then overwrites the buffer, which is valid only during the command.
    private void runFromBuffer(String line) {
        RespWriter wire = new RespWriter();
        wire.request(Request.of(line.split(" ", -1)));
        RequestParser parser = new RequestParser();
        assertThat(parser.parse(wire.buffer(), 0, wire.length())).isTrue();
        node.engine.beginBurst(client.client());
        assertThat(node.engine.run(client.client(), parser.request())).isTrue();
        Arrays.fill(wire.buffer(), (byte) 0);
        node.engine.endBurst(client.client());
    }
}
