package io.redisreplicaset.datanode.engine.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.resp.Request;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RemainingTimeoutTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            BLPOP a b 5                                        | 1250000000 | BLPOP a b 1.250
            brpop a 5                                          | 1          | brpop a 0.001
            BRPOP a 5                                          | -7         | BRPOP a 0.001
            BRPOPLPUSH a b 5                                   | 2000000000 | BRPOPLPUSH a b 2.000
            BLMOVE a b LEFT RIGHT 5                            | 2000000000 | BLMOVE a b LEFT RIGHT 2.000
            BZPOPMIN a 5                                       | 2000000000 | BZPOPMIN a 2.000
            BZPOPMAX a 5                                       | 2000000000 | BZPOPMAX a 2.000
            BLMPOP 5 1 a LEFT COUNT 5                          | 2000000000 | BLMPOP 2.000 1 a LEFT COUNT 5
            BZMPOP 5 1 a MIN                                   | 2000000000 | BZMPOP 2.000 1 a MIN
            XREAD COUNT 5 BLOCK 5 STREAMS block 0-0            | 2000000    | XREAD COUNT 5 BLOCK 2 STREAMS block 0-0
            XREAD BLOCK 9 BLOCK 5 STREAMS a 0-0                | 0          | XREAD BLOCK 9 BLOCK 1 STREAMS a 0-0
            XREADGROUP BLOCK 5 GROUP block streams STREAMS a > | 2000000    | XREADGROUP BLOCK 2 GROUP block streams STREAMS a >
            XREADGROUP GROUP g c NOACK BLOCK 5 STREAMS a >     | 2000000    | XREADGROUP GROUP g c NOACK BLOCK 2 STREAMS a >
            """)
    void the_timeout_of_a_blocking_command_is_replaced_by_the_remaining_time_but_never_by_zero(
            String blocked, long remainingNanos, String expected) {
        Request carried = RemainingTimeout.apply(Request.of(blocked.split(" ", -1)), remainingNanos);

        assertThat(IntStream.range(0, carried.count()).mapToObj(carried::text))
                .containsExactly(expected.split(" ", -1));
    }
}
