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
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Steps of the tests in which a set under `rrs local` has a `spec.source`.
final class ImportSteps {
    private static final int MAX_CUTOVER_ATTEMPTS = 10;
    private static final String FAILED = "CutoverFailed";

    /// The failures of a cut-over that a stalling machine can cause.
    private static final Pattern TIMED_OUT =
            Pattern.compile("(no reply|did not catch up) within \\d+ ms|Connection timed out|does not answer");

    private ImportSteps() {}

    static void moveWrites(RunningSet from, RunningSet to, String cuttingOver) throws IOException {
        try (var writers =
                new CutOverWriters(() -> TestNodeClient.open(from.port()), () -> TestNodeClient.open(to.port()))) {
            from.awaitThat("writes", () -> writers.accepted() > 200);
            cutOver(to, cuttingOver, "CutoverCompleted");
            writers.verify(() -> TestNodeClient.open(to.port()));
        }
        awaitState(from, SourceState.YIELDED, SourceState.FOLLOWING);
    }

    /// Saves a spec that requests a cut-over, and waits until the set prints `success`. Only a cut-over that has timed
    /// out is requested again, by saving the spec once more.
    static void cutOver(RunningSet set, String spec, String success) throws IOException {
        for (int attempt = 0; attempt < MAX_CUTOVER_ATTEMPTS; attempt++) {
            set.skipOutput();
            set.save(spec + "# " + attempt + "\n");
            set.awaitThat("an end of the cut-over", () -> set.hasPrinted(success) || set.hasPrinted(FAILED));
            assertThat(set.printed())
                    .as("%s", set)
                    .noneMatch(line ->
                            line.contains(FAILED) && !TIMED_OUT.matcher(line).find());
            if (set.hasPrinted(success)) {
                return;
            }
        }
        throw new AssertionError("the cut-over timed out " + MAX_CUTOVER_ATTEMPTS + " times:\n" + set);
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
