package io.redisreplicaset.operator.cluster;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Plays a user who combines backups, restores, standbys and maintenance at random. After each operation, every set
/// must have the keys and the role that the manual promises, and its status must say where they came from.
final class UserSequenceE2E {
    @RegisterExtension
    static final KubernetesCluster CLUSTER = KubernetesCluster.withShortLivedNodes();

    private static final int LONG_SEEDS = 50;

    /// The archivers' times are compared with this machine's clock.
    @BeforeAll
    static void requireDevelopmentCluster() {
        CLUSTER.requireDevelopmentCluster();
    }

    @Test
    void a_short_sequence_gives_the_data_that_it_names() throws IOException, InterruptedException {
        play(
                CLUSTER,
                Long.getLong("user.first", UserSequence.CI_SEED),
                Integer.getInteger("user.length", UserSequence.CI_LENGTH));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("long")
    @Execution(ExecutionMode.CONCURRENT)
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void long_sequences_give_the_data_that_they_name(long seed) throws IOException, InterruptedException {
        KubernetesCluster own = CLUSTER.withNewNamespace();
        try {
            play(own, seed, Integer.getInteger("user.length", UserSequence.FULL_LENGTH));
        } finally {
            own.deleteNamespace();
        }
    }

    static LongStream seeds() {
        long first = Long.getLong("user.first", Long.getLong("test.seed", 1));
        return LongStream.range(first, first + Integer.getInteger("user.seeds", LONG_SEEDS));
    }

    private static void play(KubernetesCluster cluster, long seed, int length)
            throws IOException, InterruptedException {
        UserDriver driver = new UserDriver(cluster);
        driver.prepare();
        List<UserOperation> operations = UserSequence.of(seed, length);
        for (int done = 0; done < length; done++) {
            try {
                driver.perform(operations.get(done), operations.subList(done + 1, length));
            } catch (AssertionError | RuntimeException failure) {
                throw new AssertionError(report(cluster, seed, operations, done + 1), failure);
            }
        }
    }

    private static String report(KubernetesCluster cluster, long seed, List<UserOperation> operations, int tried)
            throws IOException, InterruptedException {
        return "The last of these operations failed; replay them with -Duser.first=%d -Duser.seeds=1 -Duser.length=%d%n%s%n%s%n%s"
                .formatted(
                        seed,
                        operations.size(),
                        operations.stream()
                                .limit(tried)
                                .map(each -> "  " + each)
                                .collect(Collectors.joining("\n")),
                        cluster.kubectl("get", "rrs,pods", "--output=wide"),
                        cluster.kubectl("events", "--types=Warning"));
    }
}
