package io.redisreplicaset.datanode.linux;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.IntPredicate;
import org.junit.jupiter.api.Test;

final class PollBackoffTest {
    private final PollBackoff backoff = new PollBackoff();

    /// @param finds whether polling before the sleep with this index finds a request
    private int triesIn(int sleeps, IntPredicate finds) {
        int tries = 0;
        for (int sleep = 0; sleep < sleeps; sleep++) {
            if (backoff.isWorthTrying()) {
                tries++;
                if (finds.test(sleep)) {
                    backoff.recordHit();
                } else {
                    backoff.recordMiss();
                }
            }
        }
        return tries;
    }

    @Test
    void a_busy_event_loop_keeps_polling_even_if_some_polls_find_no_request() {
        assertThat(triesIn(1000, sleep -> sleep % 4 != 0)).isEqualTo(1000);
    }

    @Test
    void an_idle_loop_rarely_polls() {
        assertThat(triesIn(6500, _ -> false)).isBetween(100, 110);
    }

    @Test
    void polling_resumes_when_an_idle_loop_becomes_busy() {
        triesIn(10_000, _ -> false);

        assertThat(triesIn(1000, _ -> true)).isGreaterThan(930);
    }
}
