package io.redisreplicaset.datanode.server.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.datanode.config.ConfigException;
import io.redisreplicaset.datanode.config.ConfigText;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import io.redisreplicaset.datanode.text.LosslessUtf8;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AclStartupLoaderTest {
    @TempDir
    private Path directory;

    private EngineUnderTest started(List<String> users, String... configuration) throws ConfigException {
        EngineUnderTest node = new EngineUnderTest(configuration);
        AclStartupLoader.apply(
                node.core.env().settings(),
                node.core.env().log(),
                node.core.clientState().access(),
                ConfigText.parse("redis.conf", users),
                directory);
        return node;
    }

    @Test
    void come_from_the_configuration_where_the_default_user_begins_anew() throws ConfigException {
        EngineUnderTest node =
                started(List.of("user ann on >pw (~a +get)", "user default on nopass ~* +@all"), "requirepass old");

        assertThat(node.client().send("SUBSCRIBE c")).startsWith("-NOPERM ");
        assertThat(node.client().send("AUTH ann pw")).isEqualTo("+OK");
        assertThat(node.logged).anyMatch(line -> line.startsWith("requirepass has no effect"));
    }

    @Test
    void come_from_the_file_that_is_named() throws ConfigException, IOException {
        Files.writeString(directory.resolve("users.acl"), "user ann on nopass +@all\n");

        EngineUnderTest node = started(List.of(), "aclfile users.acl");

        assertThat(node.client().send("ACL USERS")).isEqualTo("[\"ann\", \"default\"]");
    }

    @Test
    void are_refused_without_revealing_a_password() {
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> started(List.of("user ann <secret")))
                .withMessage("redis.conf line 1: 'user (redacted)': The password you are trying to remove from the user"
                        + " does not exist (word 3)");
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> started(List.of("user ann on", "user ann off")))
                .withMessageContaining("line 2")
                .withMessageContaining("Duplicate user found");
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> started(List.of("user ann on"), "aclfile users.acl"))
                .withMessageContaining("can't be defined both");
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> started(List.of(), "aclfile missing.acl"))
                .withMessageContaining("missing.acl': No such file or directory");
    }

    @Test
    void may_have_the_rules_of_other_versions_and_keep_their_denials() throws ConfigException, IOException {
        Files.writeString(directory.resolve("users.acl"), "# staff\nuser ann on alldbs +@all -VADD -@array +stralgo\n");

        assertThat(started(List.of(), "aclfile users.acl").client().send("ACL LIST"))
                .contains("\"user ann on sanitize-payload resetchannels +@all -vadd -@array\"");
    }

    @Test
    void are_all_reported_if_limited_to_databases_or_mistyped() {
        assertThatThrownBy(() -> started(List.of("user a db=0,1", "user b (resetdbs +get)", "user c -flushal")))
                .hasMessageContainingAll("3 errors", "cannot be limited to some databases", "-flushal");
    }

    @Test
    void keep_bytes_that_are_not_utf8_in_a_rewrite() throws ConfigException {
        EngineUnderTest node = started(List.of("user ann \"~\\xff*\""));

        String line = node.core.clientState().access().linesForConfig().getFirst();

        assertThat(LosslessUtf8.encode(line)).containsSequence('~', 0xFF, '*');
    }
}
