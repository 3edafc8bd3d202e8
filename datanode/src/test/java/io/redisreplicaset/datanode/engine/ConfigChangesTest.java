package io.redisreplicaset.datanode.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.UnpooledByteBufAllocator;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.config.ConfigException;
import io.redisreplicaset.datanode.config.Directive;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Profile;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.memory.CheckedMemory;
import io.redisreplicaset.datanode.text.Ascii;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/// Tests CONFIG SET and CONFIG REWRITE beyond what the recorded Redis transcripts cover.
final class ConfigChangesTest {
    private final EngineUnderTest node = new EngineUnderTest("hz 20");
    private final List<String> reactions = new ArrayList<>();

    private void set(String... namesAndValues) {
        node.config.set(List.of(namesAndValues), true);
    }

    private String value(Directive<?> directive) {
        return node.core.env().settings().render(directive);
    }

    @Test
    void config_set_calls_the_listener_of_a_changed_setting() {
        node.config.onChange(Directives.HZ, () -> reactions.add("hz is " + value(Directives.HZ)));

        set("hz", "30", "timeout", "5");

        assertThat(reactions).containsExactly("hz is 30");
    }

    @Test
    void a_managed_node_rejects_disabling_replica_read_only() {
        ClientUnderTest client = new EngineUnderTest(true).client();

        assertThat(client.send("CONFIG SET replica-read-only no"))
                .isEqualTo("-ERR CONFIG SET failed (possibly related to argument 'replica-read-only')"
                        + " - clients cannot change it on a member of a set. Send writes to the master");
        assertThat(client.send("CONFIG GET replica-read-only")).contains("yes");
    }

    @Test
    void a_managed_node_rejects_setting_dir_or_dbfilename_and_suggests_an_alternative() {
        ClientUnderTest client = new EngineUnderTest(true).client();

        for (String name : List.of("dir", "dbfilename")) {
            assertThat(client.send("CONFIG SET " + name + " other"))
                    .endsWith("on a member of a set. Use spec.persistence for the volume, and a backup for a copy");
        }
    }

    @Test
    void listeners_run_after_all_values_are_applied() {
        node.config.onChange(Directives.HZ, () -> reactions.add("timeout is " + value(Directives.TIMEOUT_SECONDS)));

        set("hz", "30", "timeout", "5");

        assertThat(reactions).containsExactly("timeout is 5");
    }

    @Test
    void one_invalid_value_leaves_all_settings_unchanged() {
        node.config.onChange(Directives.HZ, () -> reactions.add("reacted"));

        assertThatThrownBy(() -> set("hz", "30", "timeout", "never"))
                .isInstanceOf(ErrorReply.class)
                .hasMessage("ERR CONFIG SET failed (possibly related to argument 'timeout')"
                        + " - argument couldn't be parsed into an integer");

        assertThat(value(Directives.HZ)).isEqualTo("20");
        assertThat(reactions).isEmpty();
    }

    @Test
    void a_failing_listener_rolls_back_all_settings() {
        node.config.onChange(Directives.HZ, () -> reactions.add("hz " + value(Directives.HZ)));
        node.config.onChange(Directives.TIMEOUT_SECONDS, () -> {
            if (node.core.env().settings().getLong(Directives.TIMEOUT_SECONDS) == 5) {
                throw new ConfigException("not today");
            }
            reactions.add("timeout " + value(Directives.TIMEOUT_SECONDS));
        });

        assertThatThrownBy(() -> set("hz", "30", "timeout", "5"))
                .hasMessage("ERR CONFIG SET failed (possibly related to argument 'timeout') - not today");

        assertThat(value(Directives.HZ)).isEqualTo("20");
        assertThat(value(Directives.TIMEOUT_SECONDS)).isEqualTo("0");
        assertThat(reactions).containsExactly("hz 30", "hz 20", "timeout 0");
    }

    @Test
    void a_rollback_skips_listeners_that_never_ran() {
        node.config.onChange(Directives.HZ, () -> reactions.add("hz"));
        node.config.onChange(Directives.TIMEOUT_SECONDS, ConfigChangesTest::refuse);

        assertThatThrownBy(() -> set("hz", "20", "timeout", "5")).hasMessageEndingWith("not today");
        assertThatThrownBy(() -> set("timeout", "5", "hz", "30")).hasMessageEndingWith("not today");

        assertThat(reactions).isEmpty();
    }

    @Test
    void a_rollback_of_requirepass_keeps_the_passwords_of_the_default_user() {
        node.client().send("ACL SETUSER default >secret");
        node.config.onChange(Directives.TIMEOUT_SECONDS, ConfigChangesTest::refuse);

        assertThatThrownBy(() -> set("requirepass", "new", "timeout", "5")).hasMessageEndingWith("not today");

        assertThat(node.client().send("PING")).startsWith("-NOAUTH");
        assertThat(node.client().send("AUTH secret")).isEqualTo("+OK");
    }

    private static void refuse() throws ConfigException {
        throw new ConfigException("not today");
    }

    @Test
    void a_config_listener_can_run_at_registration_and_again_on_each_change() throws ConfigException {
        node.config.applyAndWatch(
                () -> reactions.add(value(Directives.HZ) + " " + value(Directives.TIMEOUT_SECONDS)),
                Directives.HZ,
                Directives.TIMEOUT_SECONDS);
        assertThat(reactions).containsExactly("20 0");

        set("timeout", "5");

        assertThat(reactions).containsExactly("20 0", "20 5");
    }

    @Test
    void a_second_listener_for_a_setting_is_rejected() {
        assertThatThrownBy(() -> node.config.onChange(Directives.MAX_MEMORY, () -> {}))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("maxmemory");
    }

    @Test
    void startup_settings_take_effect() {
        EngineUnderTest strict = new EngineUnderTest(
                "requirepass secret", "latency-monitor-threshold 10", "hash-max-listpack-entries 1");
        ClientUnderTest client = strict.client();

        assertThat(client.send("PING")).startsWith("-NOAUTH");
        client.send("AUTH secret");
        client.send("HSET a f 1 g 2");
        assertThat(client.send("OBJECT ENCODING a")).isEqualTo("\"hashtable\"");
        assertThat(strict.core.diagnostics().latency().isOn()).isTrue();
    }

    @Test
    void config_set_rejects_a_setting_together_with_its_alias() {
        assertThatThrownBy(() -> set("replica-read-only", "no", "slave-read-only", "no"))
                .hasMessage(
                        "ERR CONFIG SET failed (possibly related to argument 'slave-read-only') - duplicate parameter");
    }

    @Test
    void config_set_rejects_immutable_settings() {
        assertThatThrownBy(() -> set("daemonize", "yes"))
                .hasMessage("ERR CONFIG SET failed (possibly related to argument 'daemonize')"
                        + " - can't set immutable config");
    }

    @Test
    void protected_settings_require_enable_protected_configs() {
        assertThatThrownBy(() -> set("dir", "/tmp"))
                .hasMessage("ERR CONFIG SET failed (possibly related to argument 'dir') - can't set protected config");

        EngineUnderTest open = new EngineUnderTest("enable-protected-configs yes");
        open.config.set(List.of("dir", "/tmp"), true);
        assertThat(open.core.env().settings().get(Directives.DIR)).isEqualTo("/tmp");
    }

    @Test
    void config_set_takes_effect_immediately() {
        ClientUnderTest client = node.client();

        set("repl-backlog-size", "1mb", "replicaset-quorum-timeout", "100");
        assertThat(node.core.writePath().stream().capacityBytes()).isEqualTo(1024 * 1024);
        set("notify-keyspace-events", "K$");
        client.send("SUBSCRIBE __keyspace@0__:a");
        node.client().send("SET a 1");
        assertThat(client.received()).isEqualTo("[\"message\", \"__keyspace@0__:a\", \"set\"]");
    }

    @Test
    void a_backlog_size_below_the_minimum_is_raised_to_16kb() {
        set("repl-backlog-size", "1");

        assertThat(value(Directives.REPL_BACKLOG_BYTES)).isEqualTo("16384");
        assertThat(node.core.writePath().stream().capacityBytes()).isEqualTo(16_384);
    }

    @Test
    void setting_one_output_buffer_class_keeps_the_limits_of_the_others() {
        set("client-output-buffer-limit", "pubsub 1 2 3");
        set("client-output-buffer-limit", "normal 4 5 6");

        assertThat(value(Directives.OUTPUT_LIMITS)).isEqualTo("normal 4 5 6 slave 268435456 67108864 60 pubsub 1 2 3");
    }

    @Test
    void config_rewrite_updates_the_startup_file() {
        node.dependencies.fileLines = List.of("# mine", "hz 20");
        set("hz", "30", "timeout", "5");

        assertThat(node.client().send("CONFIG REWRITE")).isEqualTo("+OK");

        assertThat(node.dependencies.fileLines)
                .containsExactly("# mine", "hz 30", "# Generated by CONFIG REWRITE", "timeout 5");
        assertThat(node.logged).containsExactly("CONFIG REWRITE executed with success.");
    }

    @Test
    void config_rewrite_fails_without_a_config_file() {
        EngineCore core = new EngineCore(
                new Settings(),
                new VirtualClock(),
                (level, line) -> {},
                new Random(1),
                CheckedMemory.reserve(),
                new UnpooledByteBufAllocator(false, true));

        assertThatThrownBy(() -> new ConfigChanges(core, Optional.empty()).rewrite())
                .hasMessage("ERR The server is running without a config file");
    }

    @Test
    void config_rewrite_reports_an_io_error() {
        node.dependencies.fileIsBroken = true;

        assertThat(node.client().send("CONFIG REWRITE")).isEqualTo("-ERR Rewriting config file: disk on fire");
        assertThat(node.logged).containsExactly("CONFIG REWRITE failed: disk on fire");
    }

    @Test
    void config_rewrite_fails_on_a_malformed_file_and_leaves_it_unchanged() {
        node.dependencies.fileLines = List.of("dir \"half");

        assertThat(node.client().send("CONFIG REWRITE")).startsWith("-ERR Rewriting config file: ");
        assertThat(node.dependencies.fileLines).containsExactly("dir \"half");
    }

    @Test
    void a_password_keeps_bytes_that_are_not_utf8() {
        ClientUnderTest client = node.client();
        byte[] password = {(byte) 0xFF, 'a'};

        client.send(Ascii.bytes("CONFIG"), Ascii.bytes("SET"), Ascii.bytes("requirepass"), password);

        assertThat(client.send("AUTH", "\uFFFDa")).startsWith("-WRONGPASS");
        assertThat(client.send(Ascii.bytes("AUTH"), password)).isEqualTo("+OK");
        assertThat(client.send("CONFIG GET requirepass")).contains(client.send(Ascii.bytes("ECHO"), password));
    }

    @Test
    void an_alias_cannot_change_a_setting_reserved_for_the_operator() {
        ClientUnderTest client = new EngineUnderTest(true).client();

        for (String name : List.of("primaryauth", "primaryuser")) {
            assertThat(client.send("CONFIG SET " + name + " x")).contains("clients cannot change it");
            assertThatThrownBy(() -> Profile.parse("config " + name + " x\nend\n"))
                    .hasMessage(name + ": belongs to the operator");
        }
    }

    @Test
    void config_get_returns_compatibility_directives_by_exact_name_but_not_by_wildcard() {
        assertThat(node.client().send("CONFIG GET *")).doesNotContain("primaryauth", "lookahead");
        assertThat(node.client().send("CONFIG GET lookahead")).contains("16");
    }
}
