package io.redisreplicaset.datanode.server.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.datanode.config.ConfigException;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ProfileFilesTest {
    @TempDir
    private Path directory = Path.of("");

    private Settings given(String text) throws IOException {
        Settings settings = new Settings();
        settings.set(
                Directives.REPLICASET_PROFILE_FILE,
                Files.writeString(directory.resolve("given"), text).toString());
        settings.set(
                Directives.REPLICASET_PROFILE_COPY, directory.resolve("copy").toString());
        return settings;
    }

    private long hzAtStart(String given, String kept) throws IOException, ConfigException {
        new ProfileFiles(given(given)).persist(kept);
        Settings settings = given(given);
        assertThat(new ProfileFiles(settings).base().isDefault(Directives.HZ)).isTrue();
        return settings.getLong(Directives.HZ);
    }

    @Test
    void startup_uses_the_operator_settings_file_with_the_higher_serial_number() throws IOException, ConfigException {
        assertThat(hzAtStart("serial 1\nconfig hz 21\nend\n", "serial 2\nconfig hz 22\nend\n"))
                .isEqualTo(22);
        assertThat(hzAtStart("serial 3\nconfig hz 23\nend\n", "serial 2\nconfig hz 22\nend\n"))
                .isEqualTo(23);
    }

    @Test
    void a_truncated_operator_settings_file_is_ignored() throws IOException, ConfigException {
        assertThat(hzAtStart("serial 1\nconfig hz 21\nend\n", "serial 2\nconfig hz 2"))
                .isEqualTo(21);
    }

    @Test
    void an_invalid_line_is_reported_without_its_password() {
        Map.of(
                        "config hz often",
                        "hz: ",
                        "config colour red",
                        "colour: unknown",
                        "config databases 2",
                        "databases: ",
                        "set-password secret!",
                        "'set-password'")
                .forEach((line, words) -> assertThatThrownBy(() -> new ProfileFiles(given(line + "\nend\n")))
                        .isInstanceOf(ConfigException.class)
                        .hasMessageContaining(words)
                        .hasMessageNotContaining("secret"));
    }
}
