package io.redisreplicaset.datanode.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.datanode.config.ConfigException;
import io.redisreplicaset.datanode.config.ConfigRewriter;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.server.files.ConfigOnDisk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Config files as people, other Redis versions and Valkey write them.
final class ConfigFilesTest {
    @TempDir
    private Path directory;

    private Path write(String name, String latin1) throws IOException {
        return Files.writeString(directory.resolve(name), latin1, StandardCharsets.ISO_8859_1);
    }

    private Settings load(String latin1) throws IOException, ConfigException {
        return CommandLine.parse(List.of(write("redis.conf", latin1).toString()))
                .settings();
    }

    @Test
    void accepts_directives_of_other_redis_and_valkey_versions() throws Exception {
        Settings settings = load("""
                locale-collate ""
                set-max-listpack-entries 128
                primaryauth "pw"
                primaryuser "copier"
                commandlog-execution-slower-than 5
                hash-max-listpack-value 1kb
                repl-diskless-load flush-before-load
                """);

        assertThat(settings.get(Directives.MASTER_AUTH)).isEqualTo("pw");
        assertThat(settings.get(Directives.MASTER_USER)).isEqualTo("copier");
        assertThat(settings.getLong(Directives.SLOWLOG_SLOWER_THAN_MICROS)).isEqualTo(5);
        assertThat(settings.getLong(Directives.HASH_MAX_LISTPACK_VALUE)).isEqualTo(1024);
    }

    @ParameterizedTest
    @ValueSource(strings = {"tls-auth-clients-user CN", "rdma-port 1", "shutdown-on-sigterm safe"})
    void an_unsupported_directive_value_fails_startup_if_ignoring_it_would_be_unsafe(String line) {
        assertThatThrownBy(() -> load(line)).hasMessageContainingAll(line, "must be");
    }

    @Test
    void all_invalid_lines_are_reported_at_once() throws IOException {
        Path other = write("other.conf", "shape round");

        assertThatThrownBy(() -> load("colour red\ninclude " + other + "\nmaxmemory 2Gi\ndir /größe"))
                .hasMessageContainingAll(
                        "4 errors",
                        "redis.conf line 1: 'colour red': unknown directive",
                        "other.conf line 1: 'shape round': unknown directive",
                        "write 2Gi as 2gb",
                        "must be valid UTF-8");
    }

    @Test
    void config_rewrite_preserves_non_utf8_bytes_and_quoted_values() throws Exception {
        Settings settings = load("# Größe\nrequirepass ÿab\nprimaryauth \"\\xfe\"\nrdma-bind \"it's\"");
        ConfigOnDisk disk = new ConfigOnDisk(directory.resolve("redis.conf"));

        disk.write(ConfigRewriter.rewrite(disk.read(), settings));

        assertThat(Files.readAllLines(disk.file(), StandardCharsets.ISO_8859_1))
                .containsExactly("# Größe", "requirepass \"\\xffab\"", "primaryauth \"\\xfe\"", "rdma-bind \"it's\"");
    }

    @Test
    void skips_a_utf8_byte_order_mark_and_rejects_utf16() throws Exception {
        assertThat(load("\357\273\277hz 20").getLong(Directives.HZ)).isEqualTo(20);
        assertThatThrownBy(() -> load("\377\376h\0z\0")).hasMessageContaining("UTF-16");
    }

    @Test
    void include_with_a_wildcard_reads_non_hidden_files_in_alphabetical_order() throws Exception {
        write("b.part", "hz 30");
        write("a.part", "hz 20\ntimeout 5");
        write(".swap.part", "invalid");

        Settings settings = load("include " + directory + "/*.part\ninclude " + directory + "/absent/*.conf");

        assertThat(settings.getLong(Directives.HZ)).isEqualTo(30);
        assertThat(settings.getLong(Directives.TIMEOUT_SECONDS)).isEqualTo(5);
    }
}
