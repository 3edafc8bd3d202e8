package io.redisreplicaset.datanode.server.files;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.config.ConfigException;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PasswordFileTest {
    private final Settings settings = new Settings();

    @TempDir
    private Path directory;

    private void apply() throws ConfigException, IOException {
        Path file = Files.writeString(directory.resolve("password"), "of-the-clients\n");
        PasswordFile.apply(file.toString(), settings);
    }

    @Test
    void a_node_of_no_set_logs_in_at_its_master_as_its_clients_do() throws ConfigException, IOException {
        apply();

        assertThat(settings.get(Directives.REQUIRE_PASS)).isEqualTo("of-the-clients");
        assertThat(settings.get(Directives.MASTER_AUTH)).isEqualTo("of-the-clients");
    }

    @Test
    void a_member_sends_no_server_the_password_of_its_clients() throws ConfigException, IOException {
        settings.set(Directives.REPLICASET_ID, "set");

        apply();

        assertThat(settings.get(Directives.REQUIRE_PASS)).isEqualTo("of-the-clients");
        assertThat(settings.get(Directives.MASTER_AUTH)).isEmpty();
    }
}
