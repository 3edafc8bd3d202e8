package io.redisreplicaset.operator.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.redisreplicaset.operator.FreePorts;
import io.redisreplicaset.operator.node.TestNodeClient;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The archive of `make dist`, unpacked into a path with spaces and used through symbolic links on the `PATH`.
@Tag("long")
final class ArchiveIT {
    /// Makes the JVM exit unless it can use its AOT cache, and log where each class comes from.
    private static final String REQUIRE_CACHE = "-XX:AOTMode=on -Xlog:class+load";

    private static final String FROM_CACHE = "io\\.redisreplicaset\\.\\S+Main source: shared objects file";

    @TempDir
    private static Path directory;

    private static Shell shell;

    @BeforeAll
    static void unpack() throws Exception {
        Path installed = Files.createDirectory(directory.resolve("my programs"));
        Path links = Files.createDirectory(directory.resolve("links"));
        shell = Shell.in(Files.createDirectory(directory.resolve("work")))
                .with("INSTALLED", installed)
                .with("PATH", links + ":" + System.getenv("PATH"));
        shell.succeed("""
                "$PROJECT/config/dist/build" ..
                tar -xzf ../redisreplicaset-*.tar.gz -C "$INSTALLED" --strip-components=1
                ln -s "$INSTALLED"/bin/* ../links
                """);
    }

    @ParameterizedTest
    @ValueSource(strings = {"node", "operator"})
    void the_notices_and_the_sbom_list_every_library(String program) throws Exception {
        Installation.listsItsLibraries(directory.resolve("my programs/" + program));
    }

    @Test
    void a_local_set_fails_over_on_a_read_only_installation() throws Exception {
        assumeTrue(
                shell.run("unshare --map-root-user --mount true").exitCode() == 0,
                "this user may not create a mount namespace");

        Installation.failsOver(shell, """
                exec unshare --map-root-user --mount sh -ec '
                  mount --bind -o ro "$INSTALLED" "$INSTALLED"
                  exec rrs local "$INSTALLED/samples/cache.yaml" --dir data --port $PORT'
                """);
    }

    @ParameterizedTest
    @ValueSource(strings = {"rrs version", "kubectl-rrs --help", "rrs-node --version", "rrs-sentinel --version"})
    void each_program_starts_from_its_aot_cache(String command) throws Exception {
        assertThat(requiringCache(shell).succeed(command)).containsPattern(FROM_CACHE);
    }

    @Test
    void a_sentinel_monitors_a_daemonized_node() throws Exception {
        int port = FreePorts.findConsecutive(2);
        Files.writeString(shell.directory().resolve("sentinel.conf"), """
                bind 127.0.0.1
                port %d
                sentinel monitor main 127.0.0.1 %d 1
                """.formatted(port + 1, port));

        shell.succeed("rrs-node --bind 127.0.0.1 --daemonize yes --pidfile node.pid --save '' --port " + port);
        ProcessHandle node = ProcessHandle.of(TestNodeClient.pid(port)).orElseThrow();

        try (var sentinel = shell.start("exec rrs-sentinel sentinel.conf")) {
            Installation.awaitThat(
                    sentinel,
                    () -> TestNodeClient.ask(port + 1, "SENTINEL", "MASTER", "main")
                            .matches("(?s).* runid \\p{XDigit}{40} .*"));
        } finally {
            node.destroyForcibly();
        }
    }

    /// A runtime with fewer modules than the JDK is another build as far as the AOT cache is concerned.
    @Test
    void rrs_works_on_another_jdk_build_and_rrs_train_rebuilds_the_aot_caches() throws Exception {
        Shell other = shell.with("JAVA25_HOME", directory.resolve("other java"));
        other.succeed("""
                "$("$PROJECT/config/jdk25")/bin/jlink" --output "$JAVA25_HOME" --add-modules java.se,jdk.httpserver,jdk.management,jdk.net,jdk.unsupported
                cp -a "$INSTALLED" ../copy
                """);

        assertThat(requiringCache(other).run("../copy/bin/rrs version").exitCode())
                .isNotZero();
        assertThat(other.succeed("../copy/bin/rrs version")).startsWith("rrs ").hasLineCount(1);
        assertThat(other.succeed("../copy/bin/rrs-node --version"))
                .startsWith("rrs-node ")
                .hasLineCount(1);

        other.succeed("../copy/bin/rrs-train");

        assertThat(requiringCache(other).succeed("../copy/bin/rrs version")).containsPattern(FROM_CACHE);
        assertThat(requiringCache(other).succeed("../copy/bin/rrs-node --version"))
                .containsPattern(FROM_CACHE);
    }

    private static Shell requiringCache(Shell base) {
        return base.with("RRS_JAVA_OPTS", REQUIRE_CACHE).with("RRS_NODE_JAVA_OPTS", REQUIRE_CACHE);
    }
}
