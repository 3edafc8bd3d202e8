package io.redisreplicaset.datanode.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StartupInfoIT {
    @Test
    void info_reports_the_lua_engine_before_the_first_script(@TempDir Path directory) throws IOException {
        try (Server node = Program.NODE.start(directory, "node");
                Wire client = node.wire()) {
            client.sendText("INFO memory\r\n");

            assertThat(client.readText())
                    .containsPattern("used_memory_lua:[1-9]")
                    .contains("number_of_cached_scripts:0");
        }
    }
}
