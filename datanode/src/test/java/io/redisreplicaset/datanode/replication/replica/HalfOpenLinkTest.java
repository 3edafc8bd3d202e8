package io.redisreplicaset.datanode.replication.replica;

import static io.redisreplicaset.datanode.replication.replica.UpstreamLink.RESUME_NANOS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Tests a replication link whose connection attempt hangs although heartbeats show that the upstream is back.
final class HalfOpenLinkTest {
    private static final long BACK_AT = TimeUnit.SECONDS.toNanos(20);

    private final UpstreamLink link = new UpstreamLink();

    @BeforeEach
    void follow() {
        assertThat(link.next(new LinkEvent.Follow("10.0.0.1", 6379), 1))
                .contains(new LinkAction.Open("10.0.0.1", 6379));
        link.upstreamIsBack(0, BACK_AT);
    }

    @Test
    void a_replication_link_that_receives_no_data_is_reopened_once_without_waiting_for_repl_timeout() {
        assertThat(tick(BACK_AT + RESUME_NANOS - 1)).isEmpty();
        assertThat(tick(BACK_AT + RESUME_NANOS)).contains(new LinkAction.Close());
        assertThat(tick(BACK_AT + 2 * RESUME_NANOS)).contains(new LinkAction.Open("10.0.0.1", 6379));
        assertThat(tick(BACK_AT + 4 * RESUME_NANOS)).isEmpty();
    }

    @Test
    void a_link_that_receives_data_in_time_stays_open() {
        link.bytesReceived(BACK_AT + 1);

        assertThat(tick(BACK_AT + 2 * RESUME_NANOS)).isEmpty();
    }

    private List<LinkAction> tick(long nowNanos) {
        return link.next(new LinkEvent.Tick(TimeUnit.SECONDS.toNanos(60)), nowNanos);
    }
}
