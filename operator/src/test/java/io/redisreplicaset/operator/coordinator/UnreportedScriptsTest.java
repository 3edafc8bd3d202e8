package io.redisreplicaset.operator.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.node.RespReply;
import io.redisreplicaset.operator.topology.model.Activity;
import java.time.Instant;
import org.junit.jupiter.api.Test;

final class UnreportedScriptsTest {
    private static final RespReply BUSY = new RespReply.Failure("BUSY Redis is busy running a script.");
    private static final Instant START = Instant.EPOCH;

    private final UnreportedScripts scripts = new UnreportedScripts();

    @Test
    void the_run_time_of_a_script_includes_the_busy_reply_threshold_before_the_first_busy_error() {
        assertThat(scripts.activity(BUSY, START)).isEqualTo(Activity.busy(Activity.Work.UNREPORTED_SCRIPT, 5_000));
        assertThat(scripts.activity(BUSY, START.plusSeconds(25)).busyMillis()).isEqualTo(30_000);
    }

    @Test
    void a_reply_other_than_busy_resets_the_script_timer() {
        scripts.activity(BUSY, START);

        assertThat(scripts.activity(new RespReply.Text("PONG"), START.plusSeconds(1)))
                .isEqualTo(Activity.IDLE);
        assertThat(scripts.activity(BUSY, START.plusSeconds(60)).busyMillis()).isEqualTo(5_000);
    }
}
