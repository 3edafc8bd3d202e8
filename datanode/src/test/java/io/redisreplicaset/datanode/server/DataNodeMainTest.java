package io.redisreplicaset.datanode.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class DataNodeMainTest {
    @Test
    void an_uncaught_error_exits_with_status_70() {
        Error error = new StackOverflowError();
        List<Throwable> reported = new ArrayList<>();

        int code = DataNodeMain.exitCode(
                () -> {
                    throw error;
                },
                reported::add);

        assertThat(code).isEqualTo(70);
        assertThat(reported).containsExactly(error);
    }
}
