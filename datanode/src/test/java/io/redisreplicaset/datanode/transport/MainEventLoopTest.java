package io.redisreplicaset.datanode.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.server.process.SystemClock;
import io.redisreplicaset.datanode.transport.tls.TlsPolicy;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

final class MainEventLoopTest {
    @Test
    void a_task_for_a_closed_loop_is_dropped() {
        MainEventLoop loop =
                new MainEventLoop(TransportKind.NIO, new SystemClock(), new TlsPolicy(new Settings(), (_, _) -> {}));
        AtomicBoolean hasRun = new AtomicBoolean();
        loop.close();

        loop.tasks().execute(() -> hasRun.set(true));

        assertThat(hasRun).isFalse();
    }
}
