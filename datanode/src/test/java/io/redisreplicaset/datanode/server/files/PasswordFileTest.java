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
    void a_standalone_node_uses_the_password_for_requirepass_and_masterauth() throws ConfigException, IOException {
        apply();

        assertThat(settings.get(Directives.REQUIRE_PASS)).isEqualTo("of-the-clients");
        assertThat(settings.get(Directives.MASTER_AUTH)).isEqualTo("of-the-clients");
    }

    @Test
    void a_managed_node_does_not_use_the_client_password_as_masterauth() throws ConfigException, IOException {
        settings.set(Directives.REPLICASET_ID, "set");

        apply();

        assertThat(settings.get(Directives.REQUIRE_PASS)).isEqualTo("of-the-clients");
        assertThat(settings.get(Directives.MASTER_AUTH)).isEmpty();
    }
}
