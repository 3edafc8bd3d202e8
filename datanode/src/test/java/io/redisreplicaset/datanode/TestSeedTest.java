package io.redisreplicaset.datanode;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.testing.TestSeed;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.RepeatedTest;

final class TestSeedTest {
    private static final List<Long> DRAWN = new ArrayList<>();

    private final long fieldSeed = TestSeed.next();

    @RepeatedTest(3)
    void each_call_and_each_repetition_gets_its_own_seed() {
        DRAWN.addAll(List.of(fieldSeed, TestSeed.next(), TestSeed.next()));

        assertThat(DRAWN).doesNotHaveDuplicates();
    }
}
