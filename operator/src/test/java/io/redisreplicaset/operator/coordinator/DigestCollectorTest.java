package io.redisreplicaset.operator.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.VerificationResult;
import io.redisreplicaset.operator.api.VerificationStatus;
import io.redisreplicaset.operator.node.RespReply;
import io.redisreplicaset.operator.topology.SetFixture;
import io.redisreplicaset.operator.topology.model.ObservedNode;
import io.redisreplicaset.operator.verify.Comparison;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// An attempt is written as one letter per member, the master first: its digest, or one of the faults in [#send].
final class DigestCollectorTest implements DigestCollector.Io {
    private final List<String> ids = new ArrayList<>();
    private List<String> attempts = List.of();
    private Instant now = SetFixture.NOW;

    @Override
    public RespReply send(ObservedNode node, String step, String id) throws IOException {
        if (!ids.contains(id)) {
            ids.add(id);
        }
        String letters = attempts.get(Math.min(ids.size(), attempts.size()) - 1);
        char letter = letters.charAt(node.name().charAt("cache-".length()) - '0');
        if (letter == 'O') {
            return new RespReply.Failure("ERR unknown subcommand 'VERIFY'. Try REPLICASET HELP.");
        }
        if (letter == 'P' && (step.equals("BEGIN") || step.equals("RECORD"))) {
            return new RespReply.Failure("NOTMASTER This node takes no writes");
        }
        if (!step.equals("RESULT") && !step.equals("RECORD")) {
            return state("waiting", "");
        }
        return switch (letter) {
            case 'W' -> state("waiting", "");
            case 'R' -> state("unknown", "");
            case 'S' -> state("failed", "");
            case 'X' -> throw new IOException("Connection refused");
            default -> state("done", String.valueOf(letter));
        };
    }

    private static RespReply state(String state, String digest) {
        Stream<RespReply> texts = Stream.of("state", state, "digest", digest, "expiries", "", "reason", "a save began")
                .map(RespReply.Bulk::new);
        Stream<RespReply> numbers = Stream.of("offset", "format", "keys")
                .flatMap(name -> Stream.of(new RespReply.Bulk(name), new RespReply.IntegerReply(1)));
        return new RespReply.Sequence(Stream.concat(texts, numbers).toList());
    }

    @Override
    public void sleep(Duration time) {
        now = now.plus(time);
    }

    private VerificationStatus verify(SetFixture set) throws InterruptedException {
        return Comparison.record(
                RedisReplicaSetStatus.empty(),
                Optional.empty(),
                new DigestCollector(set.view(), () -> now, this).collect(),
                now);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        aaa         | 1 | EQUAL        | the same
        aaO         | 1 | INCONCLUSIVE | cache-2 was not compared: its release cannot compute digests
        OOO         | 1 | INCONCLUSIVE | the master cache-0 has no digest: its release cannot compute digests
        aaR         | 1 | INCONCLUSIVE | it restarted during the verification
        Xaa         | 1 | INCONCLUSIVE | the master cache-0 has no digest: it stopped answering
        aaW         | 1 | INCONCLUSIVE | it did not reach the master's offset within 60 s
        Saa aSa aaa | 3 | EQUAL        | the same
        Paa aaa     | 2 | EQUAL        | the same
        aaS         | 5 | INCONCLUSIVE | cache-2 was not compared: a save began
        abS aSa     | 5 | MISMATCH     | cache-1 differs
        abS abb     | 2 | MISMATCH     | cache-0 differs
        """)
    void only_a_transient_failure_causes_another_attempt(
            String script, int attemptCount, VerificationResult result, String message) throws InterruptedException {
        attempts = List.of(script.split(" ", -1));

        VerificationStatus record = verify(SetFixture.running(3));

        assertThat(record.result()).isEqualTo(result);
        assertThat(record.message()).contains(message);
        assertThat(ids).hasSize(attemptCount);
    }

    @Test
    void a_set_that_cannot_be_compared_is_sent_nothing() throws InterruptedException {
        SetFixture standby = SetFixture.running(3);
        standby.followsSource = true;

        assertThat(verify(standby).message()).contains("follows spec.source");
        assertThat(verify(SetFixture.running(1)).message()).contains("no replica");
        assertThat(verify(SetFixture.running(3).killed(0)).message()).contains("no master");
        assertThat(ids).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"X, UnderWay", "P, UnderWay", "W, UnderWay", "O, Impossible", "S, Impossible"})
    void a_restore_test_waits_for_the_digest_of_a_master_unless_its_fault_lasts(String letter, String recording) {
        attempts = List.of(letter);

        assertThat(DigestRecording.advance(this, SetFixture.running(1).view(), "id"))
                .hasToString(recording + "[]");
    }
}
