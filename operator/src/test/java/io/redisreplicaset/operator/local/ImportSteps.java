package io.redisreplicaset.operator.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.CutOverWriters;
import io.redisreplicaset.operator.api.SourceState;
import io.redisreplicaset.operator.api.SourceStatus;
import io.redisreplicaset.operator.node.TestNodeClient;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// Steps of the tests in which a set under `rrs local` has a `spec.source`.
final class ImportSteps {
    private ImportSteps() {}

    static void moveWrites(RunningSet from, RunningSet to, String cuttingOver) throws IOException {
        try (var writers =
                new CutOverWriters(() -> TestNodeClient.open(from.port()), () -> TestNodeClient.open(to.port()))) {
            from.awaitThat("writes", () -> writers.accepted() > 200);
            int failures = 0;
            to.skipOutput();
            to.save(cuttingOver);
            // A cut-over may be aborted on a stalling machine. Saving the spec file requests it again.
            while (!hasCutOver(to)) {
                assertThat(++failures).as(to.toString()).isLessThan(10);
                to.skipOutput();
                to.save(cuttingOver + "# " + failures + "\n");
            }
            writers.verify(() -> TestNodeClient.open(to.port()));
        }
        awaitState(from, SourceState.YIELDED, SourceState.FOLLOWING);
    }

    private static boolean hasCutOver(RunningSet set) {
        set.awaitThat(
                "an end of the cut-over", () -> set.hasPrinted("CutoverCompleted") || set.hasPrinted("CutoverFailed"));
        return set.hasPrinted("CutoverCompleted");
    }

    static String spec(int replicas, int sourcePort, String... annotations) {
        return RunningSet.spec(
                replicas,
                Stream.of(annotations).map(line -> "redisreplicaset.io/" + line).toList(),
                "source: {host: 127.0.0.1, port: " + sourcePort + "}");
    }

    static String dataName(RunningSet set) {
        return String.valueOf(Objects.requireNonNull(set.status().source()).dataName());
    }

    static void awaitState(RunningSet set, SourceState... anyOf) {
        set.awaitThat(Arrays.toString(anyOf), () -> {
            SourceStatus source = set.status().source();
            return source != null && List.of(anyOf).contains(source.state());
        });
    }

    static void awaitReply(RunningSet set, String reply, String... words) {
        set.awaitThat(reply, () -> {
            try {
                return TestNodeClient.ask(set.port(), words).equals(reply);
            } catch (IOException notYet) {
                return false;
            }
        });
    }
}
