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
    void user_directives_define_users_and_override_requirepass() throws ConfigException {
        EngineUnderTest node =
                started(List.of("user ann on >pw (~a +get)", "user default on nopass ~* +@all"), "requirepass old");

        assertThat(node.client().send("SUBSCRIBE c")).startsWith("-NOPERM ");
        assertThat(node.client().send("AUTH ann pw")).isEqualTo("+OK");
        assertThat(node.logged).anyMatch(line -> line.startsWith("requirepass has no effect"));
    }

    @Test
    void loads_users_from_the_aclfile() throws ConfigException, IOException {
        Files.writeString(directory.resolve("users.acl"), "user ann on nopass +@all\n");

        EngineUnderTest node = started(List.of(), "aclfile users.acl");

        assertThat(node.client().send("ACL USERS")).isEqualTo("[\"ann\", \"default\"]");
    }

    @Test
    void invalid_user_definitions_are_rejected_without_revealing_passwords() {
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
    void acl_rules_from_other_redis_versions_load_and_their_denied_commands_are_preserved()
            throws ConfigException, IOException {
        Files.writeString(directory.resolve("users.acl"), "# staff\nuser ann on alldbs +@all -VADD -@array +stralgo\n");

        assertThat(started(List.of(), "aclfile users.acl").client().send("ACL LIST"))
                .contains("\"user ann on sanitize-payload resetchannels +@all -vadd -@array\"");
    }

    @Test
    void startup_fails_and_lists_every_per_database_acl_rule_and_misspelled_command() {
        assertThatThrownBy(() -> started(List.of("user a db=0,1", "user b (resetdbs +get)", "user c -flushal")))
                .hasMessageContainingAll("3 errors", "cannot be limited to some databases", "-flushal");
    }

    @Test
    void non_utf8_key_patterns_survive_a_config_rewrite() throws ConfigException {
        EngineUnderTest node = started(List.of("user ann \"~\\xff*\""));

        String line = node.core.clientState().access().linesForConfig().getFirst();

        assertThat(LosslessUtf8.encode(line)).containsSequence('~', 0xFF, '*');
    }
}
