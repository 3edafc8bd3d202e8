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
    static void prepare() throws IOException, InterruptedException {
        CLUSTER.requireDevelopmentCluster();
        UserDriver.prepare(CLUSTER);
    }

    @Test
    void a_short_sequence_gives_the_data_that_it_names() throws IOException, InterruptedException {
        play(
                Long.getLong("user.first", UserSequence.CI_SEED),
                Integer.getInteger("user.length", UserSequence.CI_LENGTH));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("long")
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void long_sequences_give_the_data_that_they_name(long seed) throws IOException, InterruptedException {
        play(seed, Integer.getInteger("user.length", UserSequence.FULL_LENGTH));
    }

    static LongStream seeds() {
        long first = Long.getLong("user.first", Long.getLong("test.seed", 1));
        return LongStream.range(first, first + Integer.getInteger("user.seeds", LONG_SEEDS));
    }

    private static void play(long seed, int length) throws IOException, InterruptedException {
        UserDriver driver = new UserDriver(CLUSTER);
        driver.deleteLeftovers();
        List<UserOperation> operations = UserSequence.of(seed, length);
        for (int done = 0; done < length; done++) {
            try {
                driver.perform(operations.get(done));
            } catch (AssertionError | RuntimeException failure) {
                throw new AssertionError(report(seed, operations.subList(0, done + 1)), failure);
            }
        }
    }

    private static String report(long seed, List<UserOperation> operations) throws IOException, InterruptedException {
        return "The last of these operations failed; replay them with -Duser.first=%d -Duser.seeds=1 -Duser.length=%d%n%s%n%s"
                .formatted(
                        seed,
                        operations.size(),
                        operations.stream().map(each -> "  " + each).collect(Collectors.joining("\n")),
                        CLUSTER.kubectl("get", "rrs,pods", "--output=wide"));
    }
}
